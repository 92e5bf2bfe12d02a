/**
 * The supernode's part of content backups: it stores the targets, decides when a run is due, and lets one host at a time run it. The
 * module {@code backup} does the work. Start with {@code ContentBackupsService}.
 */
@NullMarked
package io.dbfs.supernode.contentbackup;

import org.jspecify.annotations.NullMarked;
