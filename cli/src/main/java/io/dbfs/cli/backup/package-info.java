/** The subcommands of {@code dbfs backup} for content backups. The module {@code backup} does their work. */
@NullMarked
package io.dbfs.cli.backup;

import org.jspecify.annotations.NullMarked;
