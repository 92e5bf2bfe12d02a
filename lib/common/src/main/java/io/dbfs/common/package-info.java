/**
 * Contains the IDs, names, attributes, errors and local file utilities that all modules share. Start with
 * {@link Attributes} and {@link FsException}. {@link DataDirectory} and {@link DurableFiles} manage files on local
 * disks.
 */
@NullMarked
package io.dbfs.common;

import org.jspecify.annotations.NullMarked;
