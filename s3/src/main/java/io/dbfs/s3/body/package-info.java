/** Decodes request bodies, and verifies their hashes and checksums while they stream. */
@NullMarked
package io.dbfs.s3.body;

import org.jspecify.annotations.NullMarked;
