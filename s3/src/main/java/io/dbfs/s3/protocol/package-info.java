/**
 * This package implements the messages of the S3 protocol, independently of how objects are stored. Start with
 * {@link S3Request} and {@link S3Reply}. {@link SignedRequest} verifies signatures, and {@link RequestBody} verifies
 * bodies and checksums.
 */
@NullMarked
package io.dbfs.s3.protocol;

import org.jspecify.annotations.NullMarked;
