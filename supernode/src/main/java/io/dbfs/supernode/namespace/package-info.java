/**
 * This package serves requests on the namespace. Start with {@link NamesService}. {@link LeasesService} handles
 * directory leases, {@link NamespaceChecksService} serves administrative scans, and {@link ReleaseWorker} deletes the
 * contents of removed files.
 */
@NullMarked
package io.dbfs.supernode.namespace;

import org.jspecify.annotations.NullMarked;
