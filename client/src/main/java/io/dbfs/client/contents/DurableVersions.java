package io.dbfs.client.contents;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.common.InodeId;

/** Caches up to which version files are durable, including closed files. Thread-safe. */
public final class DurableVersions {
    private static final long FILES_MAX = 32_768;

    private final Cache<InodeId, Long> versions =
            Caffeine.newBuilder().maximumSize(FILES_MAX).executor(Runnable::run).build();

    /** Returns the version up to which the file is durable, or 0 if it is unknown. */
    long of(InodeId inode) {
        Long version = versions.getIfPresent(inode);
        return version == null ? 0 : version;
    }

    void reached(InodeId inode, long version) {
        versions.asMap().merge(inode, version, Math::max);
    }
}
