package io.dbfs.cluster.node;

import io.dbfs.common.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's id in its cluster: assigned when it first joined, and stored in a file. Thread-safe. */
final class NodeIdentity {
    private static final Logger LOG = LoggerFactory.getLogger(NodeIdentity.class);
    private static final String FILE = "NODE";
    /** Exists from the node's first join until the supernode has accepted it as well. */
    private static final String PENDING_FILE = "PENDING";

    private static final Pattern NODE_ID = Pattern.compile("[1-9][0-9]{0,8}");

    private final @Nullable Path file;
    private final @Nullable NodeDirectories directories;
    private final StoredInodeMark inodeMark;
    private volatile Joined joined;
    private volatile boolean accepted;

    /**
     * Membership of a cluster.
     *
     * @param nodeId 0: not assigned yet
     */
    record Joined(int nodeId, String clusterUuid) {
        static final Joined NOT_YET = new Joined(0, "");
    }

    private NodeIdentity(@Nullable NodeDirectories directories, Joined joined, StoredInodeMark inodeMark) {
        this.directories = directories;
        this.inodeMark = inodeMark;
        this.file = directories == null ? null : directories.data().resolve(FILE);
        this.joined = joined;
        this.accepted = directories != null && wasAccepted(directories.data());
    }

    /** Loads the identity from a node's directories, which must not belong to another node. */
    static NodeIdentity load(NodeDirectories directories) throws IOException {
        directories.requireOwn();
        StoredInodeMark inodeMark = StoredInodeMark.load(directories.data());
        Path file = directories.data().resolve(FILE);
        if (!Files.exists(file)) {
            return new NodeIdentity(directories, Joined.NOT_YET, inodeMark);
        }
        List<String> lines = Files.readAllLines(file);
        if (lines.size() != 2 || !NODE_ID.matcher(lines.get(0)).matches()) {
            throw new IOException(file + ": damaged (expected: two lines, node id and cluster)");
        }
        return new NodeIdentity(directories, new Joined(Integer.parseInt(lines.get(0)), lines.get(1)), inodeMark);
    }

    /** Forgets the identity in a data directory: the node gets it again from its cluster, which knows it by its name. */
    static void delete(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(FILE));
        Files.deleteIfExists(directory.resolve(PENDING_FILE));
        DurableFiles.sync(directory);
    }

    /** An identity that is not persisted. */
    static NodeIdentity inMemory() {
        return new NodeIdentity(null, Joined.NOT_YET, StoredInodeMark.inMemory());
    }

    /** Whether a data directory belongs to a node that has been in service. */
    static boolean wasAccepted(Path directory) {
        return Files.exists(directory.resolve(FILE)) && !Files.exists(directory.resolve(PENDING_FILE));
    }

    StoredInodeMark inodeMark() {
        return inodeMark;
    }

    Joined get() {
        return joined;
    }

    /** 0 until the node has joined. */
    int nodeId() {
        return joined.nodeId;
    }

    /** Whether both the cluster and the supernode have ever accepted the node. */
    boolean accepted() {
        return accepted;
    }

    /** Records durably that both have accepted the node. */
    synchronized void accept() {
        if (accepted) {
            return;
        }
        if (file != null) {
            try {
                DurableFiles.delete(file.resolveSibling(PENDING_FILE));
            } catch (IOException e) {
                throw new UncheckedIOException("cannot record beside " + file + " that the node was accepted", e);
            }
        }
        accepted = true;
    }

    /** Stores the identity durably. */
    synchronized void set(Joined now) {
        if (directories != null) {
            try {
                directories.label();
            } catch (IOException e) {
                // The labels only add a check at the next start, so a node with a full disk still joins.
                LOG.warn("cannot label the directories in {}: {}", directories.data(), e.toString());
            }
        }
        if (now.equals(joined)) {
            return;
        }
        if (file != null) {
            try {
                if (!accepted) {
                    DurableFiles.write(file.resolveSibling(PENDING_FILE), "");
                }
                DurableFiles.write(file, now.nodeId + "\n" + now.clusterUuid + "\n");
            } catch (IOException e) {
                throw new UncheckedIOException("cannot store the node's identity in " + file, e);
            }
        }
        joined = now;
    }
}
