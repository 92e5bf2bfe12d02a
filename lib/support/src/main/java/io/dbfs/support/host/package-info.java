/**
 * Reports the load, disk space, name and free ports of this host. Start with {@link HostStatistics}, which supplies the
 * input for placement decisions, and {@link ProcessProbe}, which supplies it for health checks.
 */
@NullMarked
package io.dbfs.support.host;

import org.jspecify.annotations.NullMarked;
