/** The messages of the S3 protocol: requests, replies, errors and XML. Nothing here knows files. */
@NullMarked
package io.dbfs.s3.protocol;

import org.jspecify.annotations.NullMarked;
