/**
 * Checks whether this host can run and mount DBFS, and collects diagnostic data. Start with {@link Doctor}.
 * {@link Bundle} builds support bundles, and {@link DirectoryBenchmark} measures a directory.
 */
@NullMarked
package io.dbfs.setup.diagnostics;

import org.jspecify.annotations.NullMarked;
