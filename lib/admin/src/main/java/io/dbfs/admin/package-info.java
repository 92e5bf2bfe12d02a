/** A typed client for administration. It neither parses arguments nor prints. */
@NullMarked
package io.dbfs.admin;

import org.jspecify.annotations.NullMarked;
