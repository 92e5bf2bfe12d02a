/** Verifies the signatures of requests. */
@NullMarked
package io.dbfs.s3.auth;

import org.jspecify.annotations.NullMarked;
