/**
 * The search index and the usage index of a supernode process, which are derived from the change logs and can be
 * rebuilt at any time. Start with {@link IndexFeed}, which keeps an {@link InodeIndex} up to date.
 * {@link SearchService} and {@link UsageReader} answer the queries.
 */
@NullMarked
package io.dbfs.search;

import org.jspecify.annotations.NullMarked;
