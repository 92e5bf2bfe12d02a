/**
 * Defines the JSON output that commands and the console share. Start with {@link JsonText}.
 */
@NullMarked
package io.dbfs.admin.json;

import org.jspecify.annotations.NullMarked;
