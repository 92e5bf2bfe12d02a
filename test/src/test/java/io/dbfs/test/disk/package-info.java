/**
 * Tests DBFS on disks that lose unsynced data, or are slow, full or broken. Start with {@link VolatileFileSystem} for
 * power loss, or with {@link ImpairedFileSystem} for the other faults.
 */
@NullMarked
package io.dbfs.test.disk;

import org.jspecify.annotations.NullMarked;
