/** The JSON format that commands and the console share. */
@NullMarked
package io.dbfs.admin.json;

import org.jspecify.annotations.NullMarked;
