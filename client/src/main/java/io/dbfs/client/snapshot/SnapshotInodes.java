package io.dbfs.client.snapshot;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.client.codec.SnapshotCalls;
import io.dbfs.client.connection.SnapshotClient;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.Identity;
import io.dbfs.client.snapshot.SnapshotNodes.Node;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The attributes of inodes in snapshots. They never change, so the cache needs no invalidations. Thread-safe. */
final class SnapshotInodes {
    private static final int CACHED_MAX = 10_000;

    /** An inode's identity, and the attributes of its contents if it is a regular file. */
    record Stat(Identity identity, ContentsAttributes contents) {}

    private record Key(long epoch, InodeId inode) {}

    private final SnapshotClient client;
    private final Cache<Key, Stat> cached = Caffeine.newBuilder()
            .maximumSize(CACHED_MAX)
            .executor(Runnable::run)
            .build();

    SnapshotInodes(SnapshotClient client) {
        this.client = client;
    }

    Stat get(Node node) {
        Stat known = cached.getIfPresent(new Key(node.epoch(), node.inode()));
        if (known != null) {
            return known;
        }
        Identity identity = client.call(SnapshotCalls.inode(node.epoch(), node.inode()))
                .orElseThrow(() -> new FsException(Errno.ENOENT));
        return complete(node.epoch(), List.of(identity)).get(0);
    }

    /** Adds the attributes of the files' contents, with one request for each cluster. */
    List<Stat> complete(long epoch, List<Identity> identities) {
        Map<InodeId, ContentsAttributes> contents = new HashMap<>();
        Map<ClusterId, List<InodeId>> missing = new HashMap<>();
        for (Identity identity : identities) {
            Stat known = cached.getIfPresent(new Key(epoch, identity.inode()));
            if (known != null) {
                contents.put(identity.inode(), known.contents());
            } else if (identity.hasContents()) {
                missing.computeIfAbsent(identity.home(), home -> new ArrayList<>())
                        .add(identity.inode());
            }
        }
        missing.forEach(
                (home, files) -> client.stat(epoch, home, files).forEach(file -> contents.put(file.inode(), file)));
        List<Stat> stats = new ArrayList<>(identities.size());
        for (Identity identity : identities) {
            Stat stat = new Stat(
                    identity, contents.getOrDefault(identity.inode(), ContentsAttributes.none(identity.inode())));
            cached.put(new Key(epoch, identity.inode()), stat);
            stats.add(stat);
        }
        return stats;
    }
}
