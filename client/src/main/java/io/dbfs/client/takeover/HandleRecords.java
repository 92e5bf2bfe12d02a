package io.dbfs.client.takeover;

import io.dbfs.common.InodeId;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import io.dbfs.proto.KeptHandle;
import java.util.List;
import java.util.Optional;

/** Keeps the handles that the kernel has been given. Thread-safe. */
public final class HandleRecords {
    private final KeptStore store;
    private final RecordKind kind;

    /**
     * The information needed to reopen a file or directory.
     *
     * @param flags as in open(2)
     * @param epoch the epoch of the snapshot that contains the file, or 0
     */
    public record Target(InodeId inode, boolean isDirectory, int flags, boolean directIo, long epoch) {
        public static Target file(InodeId inode, int flags, boolean directIo) {
            return new Target(inode, /* isDirectory= */ false, flags, directIo, 0);
        }

        public static Target directory(InodeId inode) {
            return new Target(inode, /* isDirectory= */ true, 0, /* directIo= */ false, 0);
        }

        public static Target inSnapshot(InodeId inode, long epoch) {
            return new Target(inode, /* isDirectory= */ false, 0, /* directIo= */ false, epoch);
        }
    }

    /**
     * A handle that an earlier daemon has opened.
     *
     * @param unanswered the request that opened it, if the kernel has not received the reply
     */
    public record Inherited(HandleId id, int uid, Target target, KeptRecord record, Optional<Intent> unanswered) {}

    private HandleRecords(KeptStore store, RecordKind kind) {
        this.store = store;
        this.kind = kind;
    }

    /** The records of files and directories. */
    public static HandleRecords live(KeptStore store) {
        return new HandleRecords(store, RecordKind.HANDLE);
    }

    public static HandleRecords ofSnapshots(KeptStore store) {
        return new HandleRecords(store, RecordKind.SNAPSHOT_HANDLE);
    }

    /** Handles of earlier daemons have numbers below this one. */
    public long firstNumber() {
        return store.firstNumber();
    }

    public KeptRecord opened(Intent intent, long id, int uid, Target target) {
        if (!store.isKept()) {
            return KeptRecord.NONE;
        }
        KeptHandle handle = KeptHandle.newBuilder()
                .setKind(target.isDirectory() ? KeptHandle.Kind.DIRECTORY : KeptHandle.Kind.FILE)
                .setUid(uid)
                .setFlags(target.flags())
                .setDirectIo(target.directIo())
                .setEpoch(target.epoch())
                .build();
        return store.addEffect(intent, kind, target.inode().value(), id, handle);
    }

    /** Returns the handles of the previous daemon. The caller becomes the holder of their records. */
    public List<Inherited> claim() {
        return store.claim(kind).stream().map(this::read).toList();
    }

    private Inherited read(KeptRecord record) {
        KeptHandle handle = record.parse(KeptHandle.parser());
        Target target = new Target(
                new InodeId(record.owner()),
                handle.getKind() == KeptHandle.Kind.DIRECTORY,
                handle.getFlags(),
                handle.getDirectIo(),
                handle.getEpoch());
        return new Inherited(new HandleId(record.key()), handle.getUid(), target, record, store.resumedCauseOf(record));
    }
}
