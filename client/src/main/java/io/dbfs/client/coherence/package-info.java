/**
 * Keeps the caches of the mount and the kernel coherent with the changes of other mounts. Start with
 * {@link CacheValidity}, which decides from an {@link InvalidationTable} whether cached data is valid.
 * {@link KernelNotices} and {@link NameNotices} invalidate the kernel's caches.
 */
@NullMarked
package io.dbfs.client.coherence;

import org.jspecify.annotations.NullMarked;
