/**
 * This package implements the gateway's file operations on top of the filesystem interface. Start with
 * {@link FileStore}. {@link Uploads} publishes new files atomically, {@link Transfers} makes uploads resumable, and
 * {@link Listing} lists directories.
 */
@NullMarked
package io.dbfs.services.file;

import org.jspecify.annotations.NullMarked;
