package io.dbfs.names.state;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NamespaceRecord;
import io.dbfs.proto.OrphanRecord;
import io.dbfs.proto.SessionRecord;
import java.util.Optional;

/**
 * Inodes without a name. An orphan is kept while a session may have it open. Then the inode is deleted, and a regular file's
 * contents are queued for release in its home cluster.
 *
 * <p>Which sessions still hold it is known to the leader alone, who asks them, see {@link OrphanReleases}. At feature level 0 it is part of the state, see {@link
 * OrphanWaits}.
 */
public final class Orphans {
    private Orphans() {}

    /**
     * Removes one name from an inode other than a directory, and returns the updated inode.
     *
     * @param directory where the name was
     */
    public static Inode dropName(NamesTransaction transaction, InodeId id, long directory) {
        Inode.Builder builder = transaction.edit(id);
        transaction.updateCtime(builder).setLinkCount(builder.getLinkCount() - 1);
        Inode inode = builder.build();
        if (inode.getLinkCount() == 0) {
            abandon(transaction, inode, directory);
        }
        return inode;
    }

    /** Orphans an inode that has lost its last name, or deletes it if no session may have it open. */
    public static void abandon(NamesTransaction transaction, Inode inode, long directory) {
        if (inode.getType() == InodeType.SYMLINK) {
            // An open symlink has no contents to read, and clients have its target cached.
            release(transaction, inode);
        } else if (transaction.decidesLocally()) {
            put(
                    transaction,
                    inode,
                    OrphanRecord.newBuilder()
                            .setUnlinkedAt(transaction.number())
                            .setDirectory(directory));
        } else {
            int waiting = OrphanWaits.begin(transaction, new InodeId(inode.getId()));
            if (waiting == 0) {
                release(transaction, inode);
            } else {
                put(transaction, inode, OrphanRecord.newBuilder().setWaiting(waiting));
            }
        }
    }

    /**
     * Registers a file created without a name, which one session holds open.
     *
     * @param directory what it was created for
     * @param linkable whether {@link #adopt} may give it a name
     * @throws FsException ESTALE if the session has ended
     */
    public static void begin(
            NamesTransaction transaction, Inode inode, long directory, SessionId session, boolean linkable) {
        Optional<SessionRecord> live = transaction.reader().session(session).filter(record -> !record.getEnding());
        if (live.isEmpty()) {
            throw new FsException(Errno.ESTALE, "session " + session + " has ended");
        }
        OrphanRecord.Builder orphan = OrphanRecord.newBuilder().setLinkableBy(linkable ? session.value() : 0);
        if (transaction.decidesLocally()) {
            put(transaction, inode, orphan.setHolder(session.value()).setDirectory(directory));
        } else {
            NamesTables.ORPHAN_WAITS.add(transaction.state(), new Pair(session.value(), inode.getId()));
            put(transaction, inode, orphan.setWaiting(1));
        }
    }

    private static void put(NamesTransaction transaction, Inode inode, OrphanRecord.Builder orphan) {
        NamesTables.ORPHANS.put(transaction.state(), new InodeId(inode.getId()), orphan.build());
        count(transaction, 1);
    }

    /** Ends the orphan state of an inode that gets its first name; ENOENT if it had a name before or may not get one. */
    public static void adopt(NamesTransaction transaction, InodeId inode) {
        long session = transaction
                .reader()
                .orphan(inode)
                .map(OrphanRecord::getLinkableBy)
                .orElse(0L);
        if (session == 0) {
            throw new FsException(Errno.ENOENT, "link to an unlinked inode");
        }
        NamesTables.ORPHAN_WAITS.remove(transaction.state(), new Pair(session, inode.value()));
        NamesTables.ORPHANS.delete(transaction.state(), inode);
        count(transaction, -1);
    }

    /** Deletes an orphan that no session has open. Other inodes are ignored. */
    public static void delete(NamesTransaction transaction, InodeId id) {
        if (NamesTables.ORPHANS.contains(transaction.state(), id)) {
            NamesTables.ORPHANS.delete(transaction.state(), id);
            count(transaction, -1);
            release(transaction, transaction.get(id));
        }
    }

    private static void count(NamesTransaction transaction, int change) {
        NamespaceRecord.Builder namespace = transaction.namespace();
        namespace.setOrphans(namespace.getOrphans() + change);
    }

    private static void release(NamesTransaction transaction, Inode inode) {
        transaction.remove(inode);
        if (inode.getType() == InodeType.REGULAR) {
            releaseContents(transaction, inode.getHomeCluster(), inode.getId());
        }
    }

    /** Queues what a cluster may have of an inode for deletion. At most once for each pair. */
    public static void releaseContents(NamesTransaction transaction, int cluster, long inode) {
        NamesTables.RELEASES.add(transaction.state(), new Pair(cluster, inode));
        NamespaceRecord.Builder namespace = transaction.namespace();
        namespace.setReleasesPending(namespace.getReleasesPending() + 1);
    }
}
