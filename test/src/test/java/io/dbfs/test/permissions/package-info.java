/**
 * Compares the permission rules of gateways and squashed mounts with those of a local ext4 directory. Start with
 * {@link SamePermissionsTest}.
 */
@NullMarked
package io.dbfs.test.permissions;

import org.jspecify.annotations.NullMarked;
