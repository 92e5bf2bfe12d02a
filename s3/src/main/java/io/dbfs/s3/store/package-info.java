/** Maps buckets, objects and multipart uploads to directories and files, with the permissions of one user. */
@NullMarked
package io.dbfs.s3.store;

import org.jspecify.annotations.NullMarked;
