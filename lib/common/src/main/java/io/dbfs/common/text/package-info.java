/** File names as text. */
@NullMarked
package io.dbfs.common.text;

import org.jspecify.annotations.NullMarked;
