/**
 * This package implements the change feed, which translates the change logs of all groups into events on paths. Start
 * with {@link WatchCall}, which serves one client.
 */
@NullMarked
package io.dbfs.services.watch;

import org.jspecify.annotations.NullMarked;
