/**
 * Converts file names and other user input between bytes and text, and quotes them for safe output. Start with
 * {@link ByteText}.
 */
@NullMarked
package io.dbfs.common.text;

import org.jspecify.annotations.NullMarked;
