/** The S3 endpoint: its HTTP server, TLS, limits, metrics and audit log. */
@NullMarked
package io.dbfs.s3;

import org.jspecify.annotations.NullMarked;
