package io.dbfs.client.snapshot;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.dbfs.client.codec.SnapshotCalls;
import io.dbfs.client.connection.SnapshotClient;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.Identity;
import io.dbfs.client.snapshot.SnapshotNodes.Node;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.time.Duration;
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

    private record ListedName(long epoch, InodeId directory, Name name) {}

    private final SnapshotClient client;

    /** Evicts the least recently used entry. Caffeine would reject most new entries during a traversal, before their only use. */
    private final Cache<Key, Stat> cached =
            CacheBuilder.newBuilder().maximumSize(CACHED_MAX).build();

    /** The names of recent listings. They expire, so that a lookup notices when the snapshot is deleted. */
    private final Cache<ListedName, Stat> listed = CacheBuilder.newBuilder()
            .maximumSize(CACHED_MAX)
            .expireAfterWrite(Duration.ofNanos(SnapshotTree.CONTENTS_VALID_NANOS))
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

    /** Remembers an entry of a listing, because programs such as backups look up every name that they have listed. */
    void addListed(Node directory, Name name, Stat stat) {
        listed.put(new ListedName(directory.epoch(), directory.inode(), name), stat);
    }

    Stat lookup(Node directory, Name name) {
        Stat known = listed.getIfPresent(new ListedName(directory.epoch(), directory.inode(), name));
        if (known != null) {
            return known;
        }
        Identity found = client.call(SnapshotCalls.lookup(directory.epoch(), directory.inode(), name.toBytes()));
        return complete(directory.epoch(), List.of(found)).get(0);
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
