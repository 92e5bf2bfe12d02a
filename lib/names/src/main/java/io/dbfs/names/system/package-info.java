/**
 * This package changes the supernode's replicated state outside the directory tree: sessions, clusters, members, muted
 * findings, certificates, users and keys. Each class applies the commands on one subject and performs no I/O. Start
 * with {@link SessionCommands}, which is a small example.
 */
@NullMarked
package io.dbfs.names.system;

import org.jspecify.annotations.NullMarked;
