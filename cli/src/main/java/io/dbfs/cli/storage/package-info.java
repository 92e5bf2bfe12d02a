/** Commands for clusters, replicas and backups. */
@NullMarked
package io.dbfs.cli.storage;

import org.jspecify.annotations.NullMarked;
