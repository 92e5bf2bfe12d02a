package io.dbfs.common.takeover;

/**
 * The kinds of {@link KeptRecord}, with the meaning of the owner and the key of each. The messages are in {@code kept.proto}. A daemon
 * of the next release reads these records, so the codes never change.
 */
public enum RecordKind {
    /** The properties of the mounted tree. Owner: its root. Key: flags. */
    MOUNT(1),
    /** The outcome of FUSE_INIT. Owner: the flags. Key: the minor version. */
    NEGOTIATION(2),
    /** A request as the kernel has sent it, or a length of zero. Key: the number of successors that have tried to serve it. */
    REQUEST(3),
    /** {@code KeptSession}. */
    SESSION(4),
    /** An {@code OpId} with the client. Owner: the Raft group. Key: the next sequence number. */
    SEQUENCE(5),
    /** The {@code OpId} of a command that may have been sent. Owner: the Raft group. Key: a fingerprint of the command. */
    OPERATION(6),
    /** The reply to a command. Key: the order of its {@link #OPERATION}. */
    OUTCOME(7),
    /** {@code KeptHandle}. Owner: the inode. Key: the handle. */
    HANDLE(8),
    /** {@code KeptHandle} of a file in a snapshot. Owner: the live inode. Key: the handle. */
    SNAPSHOT_HANDLE(9),
    /** {@code KeptSnapshotView}. Key: its number. */
    SNAPSHOT_VIEW(10),
    /** A failed write-back, which the handles with an older record must report. Owner: the inode. Key: the errno, with
     * bit 32 set once an fsync has reported it. */
    WRITE_ERROR(11),
    /** An uncommitted write batch. Owner: the inode. Key: 1 if it is appended. */
    BATCH(12),
    /** Written bytes. Owner: the order of the {@link #BATCH}. Key: their position in its log. */
    SEGMENT(13),
    /** The {@code Placement} of a chunk that has replaced segments. Owner and key: as for {@link #SEGMENT}. */
    STORED_CHUNK(14),
    /** {@code KeptWrite}. Owner: the order of the {@link #BATCH}. */
    WRITE(15),
    /** {@code KeptTimes}. Owner: the order of the {@link #BATCH}. */
    TIMES(16),
    /** The journal of the directory leases. Owner: its id. Key: the number of entries that the supernode has applied. */
    JOURNAL(17),
    /** {@code KeptJournalEntry}. Owner: the journal's id. Key: a fingerprint of the command. */
    JOURNAL_ENTRY(18),
    /** {@code KeptContents}. Owner: the inode. */
    DEFERRED_CONTENTS(19),
    /** Changes of names were lost. Key: 1 once that was reported to a handle that was opened later. */
    LOST_CHANGES(20),
    /** {@code KeptLockOwner}. Owner: the inode. Key: the owner's number at the cluster. */
    LOCK_OWNER(21),
    /** {@code KeptLockHold}. Owner and key: as for {@link #LOCK_OWNER}. */
    LOCK_HOLD(22),
    /** A closed file that may not be durable. Owner: the inode. */
    UNSYNCED_FILE(23),
    /** A {@code ReleaseLock} that is still to be sent. Owner: the cluster. */
    DEFERRED_UNLOCK(24),
    /** {@code KeptDelegation}. Owner: the inode. Key: the ID of the delegation. */
    DELEGATION(25, 2);

    private final int code;

    private final int format;

    RecordKind(int code) {
        this(code, 1);
    }

    RecordKind(int code, int format) {
        this.format = format;
        this.code = code;
    }

    int code() {
        return code;
    }

    /** Returns the first format of the store that has this kind. A daemon that would ignore it must not take over. */
    int format() {
        return format;
    }
}
