/**
 * Provides the administration client that commands and the console share. It neither parses arguments nor prints. Start
 * with {@link AdminClient}.
 */
@NullMarked
package io.dbfs.admin;

import org.jspecify.annotations.NullMarked;
