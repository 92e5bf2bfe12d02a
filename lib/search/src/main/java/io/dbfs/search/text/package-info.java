/** Names as text: letters in any case, patterns, and the parts by which they are indexed. */
@NullMarked
package io.dbfs.search.text;

import org.jspecify.annotations.NullMarked;
