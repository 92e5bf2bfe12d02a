/**
 * This package maps buckets, objects and multipart uploads to directories and files, with the permissions of one user.
 * Start with {@link Buckets}. {@link StoredObject} reads objects, {@link StagedObject} writes them, {@link KeyListing}
 * lists them, and {@link MultipartUploads} manages uploads.
 */
@NullMarked
package io.dbfs.s3.store;

import org.jspecify.annotations.NullMarked;
