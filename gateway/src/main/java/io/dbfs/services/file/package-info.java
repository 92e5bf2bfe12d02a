/** The operations of the file services on the filesystem's port. */
@NullMarked
package io.dbfs.services.file;

import org.jspecify.annotations.NullMarked;
