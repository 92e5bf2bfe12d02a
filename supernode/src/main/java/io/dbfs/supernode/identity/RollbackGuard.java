package io.dbfs.supernode.identity;

import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.InodeMark;
import io.dbfs.supernode.replica.Namespace;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the namespace is an older copy of itself, such as a disk snapshot, and skips the inode ids that were assigned
 * after the copy was made. Otherwise new files would get the contents that clusters still hold under those ids.
 *
 * <p>A leader has all reservations of its predecessors when its term starts. A higher {@link InodeMark} from another leader
 * therefore proves a rollback. Thread-safe.
 */
public final class RollbackGuard {
    private static final Logger LOG = LoggerFactory.getLogger(RollbackGuard.class);
    /** Leaves room for the gap that follows a mark. */
    private static final long LAST_INODE_MAX = 1L << 62;

    private final Namespace namespace;
    private long term = -1;
    private long issuer;
    /** Marks of other leaders up to this one are accounted for once {@link #skipped} has completed. */
    private long accountedFor;

    private CompletableFuture<Void> skipped = CompletableFuture.completedFuture(null);

    public RollbackGuard(Namespace namespace) {
        this.namespace = namespace;
    }

    /** Called when this process becomes the leader, before it commits anything. */
    public synchronized void begin(long newTerm, long randomIssuer) {
        if (newTerm != term) {
            term = newTerm;
            issuer = randomIssuer;
            accountedFor = lastInode();
            skipped = CompletableFuture.completedFuture(null);
        }
    }

    /** Completes when no id up to a node's mark can be assigned again. */
    synchronized CompletableFuture<Void> check(InodeMark reported) {
        if (term != namespace.term()) {
            return CompletableFuture.failedFuture(namespace.notLeader());
        }
        long last = reported.getLastInode();
        boolean isAhead = reported.getIssuer() != issuer && last > accountedFor && last < LAST_INODE_MAX;
        if (isAhead && namespace.featureLevel() >= FeatureLevel.RELEASE_0_3) {
            LOG.warn(
                    "the supernode's metadata is older than that of its clusters, probably because its data directory was"
                            + " replaced by an earlier copy. Later changes to the namespace are missing. Stop the supernode if a newer"
                            + " copy exists; otherwise remount all mounts and run: dbfs fsck --repair");
            accountedFor = last;
            skipped = namespace.skipInodes(last);
        } else if (skipped.isCompletedExceptionally()) {
            skipped = namespace.skipInodes(accountedFor);
        }
        return skipped;
    }

    /** Returns the mark for nodes to store. */
    public synchronized InodeMark mark() {
        return InodeMark.newBuilder()
                .setLastInode(lastInode())
                .setIssuer(issuer)
                .build();
    }

    private long lastInode() {
        return namespace.readHere(NamesReader::namespace).getLastInode();
    }
}
