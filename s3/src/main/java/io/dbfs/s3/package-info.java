/**
 * This package contains the S3 endpoint: its HTTP server and its operations on buckets and objects. Start with
 * {@link S3Endpoint}. {@link S3Handler} authenticates and admits each request, and {@link S3Operations} dispatches it.
 */
@NullMarked
package io.dbfs.s3;

import org.jspecify.annotations.NullMarked;
