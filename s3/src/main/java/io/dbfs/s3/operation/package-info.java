/** The operations of the S3 API, which translate between its messages and the store. */
@NullMarked
package io.dbfs.s3.operation;

import org.jspecify.annotations.NullMarked;
