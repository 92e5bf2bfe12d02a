/**
 * The change log, which records the effects of a group's commands for watches, mirrors and indexes. It is part of the
 * replicated state. Start with {@link ChangeLog}, which writes it, and then {@link ChangeLogReader}.
 */
@NullMarked
package io.dbfs.machine.changes;

import org.jspecify.annotations.NullMarked;
