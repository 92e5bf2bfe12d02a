package io.dbfs.names;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateView;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.OrphanReleases;
import io.dbfs.proto.Caller;
import io.dbfs.proto.ConfirmReleasedCommand;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.CreateUnnamedOperation;
import io.dbfs.proto.DeleteOrphansCommand;
import io.dbfs.proto.EndSessionCommand;
import io.dbfs.proto.EndSessionOutcome;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.LinkOperation;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.OpenSessionCommand;
import io.dbfs.proto.OpenSessionReply;
import io.dbfs.proto.ReleaseOrphansOperation;
import io.dbfs.proto.RemoveDirectoryOperation;
import io.dbfs.proto.RenameOperation;
import io.dbfs.proto.SessionRecord;
import io.dbfs.proto.StampedNameOperation;
import io.dbfs.proto.UnlinkOperation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The state machine on an in-memory store, with methods named like system calls. Each command advances the time by one. */
final class NamesFixture implements AutoCloseable {
    static final long ROOT = 1;
    static final int HOME = 7;

    private final SupernodeMachine machine = new SupernodeMachine();
    private final MemoryKvStore store = new MemoryKvStore();
    private final LocalGroup group;
    private final OrphanReleases releases = new OrphanReleases();
    private final List<byte[]> log = new ArrayList<>();
    private int uid = 1000;
    private int gid = 100;
    private long now;
    private Duration clockAhead = Duration.ZERO;

    NamesFixture() {
        this(FeatureLevel.NEWEST);
    }

    NamesFixture(int featureLevel) {
        group = new LocalGroup(
                machine,
                store,
                () -> Instant.ofEpochSecond(0, store.appliedIndex() + 1).plus(clockAhead),
                featureLevel);
        // The first command creates the root directory.
        apply(
                NamesCommand.newBuilder().setConfirmReleased(ConfirmReleasedCommand.getDefaultInstance()),
                NameOutcome.class);
        now = store.appliedIndex();
    }

    /** Makes the leader's clock wrong, or right again. */
    void setClockAhead(Duration ahead) {
        clockAhead = ahead;
    }

    /** Finalizes an upgrade. */
    void raiseFeatureLevel() {
        group.raiseFeatureLevel(FeatureLevel.NEWEST).join();
    }

    /** Sets the caller of the following operations. */
    void actAs(int newUid, int newGid) {
        uid = newUid;
        gid = newGid;
    }

    /** Time of the last operation, in nanoseconds since the epoch. */
    long now() {
        return now;
    }

    /** The whole state, to be closed. */
    LocalGroup group() {
        return group;
    }

    StateView view() {
        return store.view(KvStore.NEWEST);
    }

    /** All commands so far. */
    List<byte[]> log() {
        return log;
    }

    /** Applies a command of the {@link #log}. */
    MessageLite apply(byte[] command) {
        log.add(command);
        return (MessageLite) group.propose(Proposal.idempotent(machine.decode(ByteBuffer.wrap(command))))
                .join();
    }

    <M extends MessageLite> M apply(NamesCommand.Builder command, Class<M> outcome) {
        return outcome.cast(apply(command.build().toByteArray()));
    }

    NameOutcome run(NameOperation.Builder operation) {
        return run(operation, 0);
    }

    NameOutcome run(NameOperation.Builder operation, long session) {
        operation.setCaller(Caller.newBuilder().setUid(uid).setGid(gid));
        NameOutcome outcome = apply(
                NamesCommand.newBuilder()
                        .setOperation(StampedNameOperation.newBuilder()
                                .setOperation(operation)
                                .setHomeCluster(HOME)
                                .setSession(session)),
                NameOutcome.class);
        now = store.appliedIndex();
        deleteFreeOrphans();
        return outcome;
    }

    NameOutcome create(long parent, String name, InodeType type, int mode) {
        return create(parent, name, type, mode, true);
    }

    NameOutcome create(long parent, String name, InodeType type, int mode, boolean exclusive) {
        return run(NameOperation.newBuilder()
                .setCreate(CreateOperation.newBuilder()
                        .setParent(parent)
                        .setName(bytes(name))
                        .setType(type)
                        .setMode(mode)
                        .setExclusive(exclusive)));
    }

    NameOutcome symlink(long parent, String name, String target) {
        return run(NameOperation.newBuilder()
                .setCreate(CreateOperation.newBuilder()
                        .setParent(parent)
                        .setName(bytes(name))
                        .setType(InodeType.SYMLINK)
                        .setSymlinkTarget(bytes(target))));
    }

    long file(long parent, String name) {
        return create(parent, name, InodeType.REGULAR, 0644).getInode().getId();
    }

    long directory(long parent, String name) {
        return create(parent, name, InodeType.DIRECTORY, 0755).getInode().getId();
    }

    NameOutcome link(long inode, long parent, String name) {
        return run(NameOperation.newBuilder()
                .setLink(LinkOperation.newBuilder()
                        .setInode(inode)
                        .setParent(parent)
                        .setName(bytes(name))));
    }

    NameOutcome unlink(long parent, String name) {
        return run(NameOperation.newBuilder()
                .setUnlink(UnlinkOperation.newBuilder().setParent(parent).setName(bytes(name))));
    }

    NameOutcome removeDirectory(long parent, String name) {
        return run(NameOperation.newBuilder()
                .setRemoveDirectory(
                        RemoveDirectoryOperation.newBuilder().setParent(parent).setName(bytes(name))));
    }

    NameOutcome rename(long parent, String name, long newParent, String newName) {
        return rename(parent, name, newParent, newName, false, false);
    }

    /** open(O_TMPFILE) by a session. */
    NameOutcome createUnnamed(long session, long parent, boolean staysUnnamed) {
        NameOperation.Builder operation = NameOperation.newBuilder()
                .setCreateUnnamed(CreateUnnamedOperation.newBuilder()
                        .setParent(parent)
                        .setMode(0640)
                        .setStaysUnnamed(staysUnnamed));
        return run(operation, session);
    }

    /** renameat2(2) with RENAME_WHITEOUT. */
    NameOutcome renameLeavingWhiteout(long parent, String name, long newParent, String newName, boolean noReplace) {
        return run(NameOperation.newBuilder()
                .setRename(RenameOperation.newBuilder()
                        .setParent(parent)
                        .setName(bytes(name))
                        .setNewParent(newParent)
                        .setNewName(bytes(newName))
                        .setNoReplace(noReplace)
                        .setWhiteout(true)));
    }

    NameOutcome rename(long parent, String name, long newParent, String newName, boolean noReplace, boolean exchange) {
        return run(NameOperation.newBuilder()
                .setRename(RenameOperation.newBuilder()
                        .setParent(parent)
                        .setName(bytes(name))
                        .setNewParent(newParent)
                        .setNewName(bytes(newName))
                        .setNoReplace(noReplace)
                        .setExchange(exchange)));
    }

    void releaseOrphans(long session, List<Long> inodes) {
        if (group.featureLevel() == FeatureLevel.FIRST) {
            run(NameOperation.newBuilder()
                    .setReleaseOrphans(ReleaseOrphansOperation.newBuilder()
                            .setSession(session)
                            .addAllInodes(inodes)));
        } else {
            List<InodeId> released = inodes.stream()
                    .filter(inode -> inode != 0)
                    .map(InodeId::new)
                    .toList();
            deleteOrphans(read(names -> releases.release(names, new SessionId(session), released)));
        }
    }

    /** Orphans that a session is asked about. */
    List<InodeId> orphansOf(long session) {
        return read(names -> group.featureLevel() == FeatureLevel.FIRST
                ? names.orphansWaitingFor(new SessionId(session), Integer.MAX_VALUE)
                : releases.heldBy(names, new SessionId(session), Integer.MAX_VALUE));
    }

    /** What the leader does from time to time. */
    private void deleteFreeOrphans() {
        if (group.featureLevel() != FeatureLevel.FIRST) {
            List<InodeId> free = new ArrayList<>();
            read(names -> releases.collectFree(names, 0, Integer.MAX_VALUE, free));
            deleteOrphans(free);
        }
    }

    private void deleteOrphans(List<InodeId> free) {
        if (!free.isEmpty()) {
            apply(
                    NamesCommand.newBuilder()
                            .setDeleteOrphans(DeleteOrphansCommand.newBuilder()
                                    .addAllInodes(
                                            free.stream().map(InodeId::value).toList())),
                    NameOutcome.class);
            releases.forget(free);
        }
    }

    long openSession() {
        return apply(
                        NamesCommand.newBuilder()
                                .setOpenSession(OpenSessionCommand.newBuilder()
                                        .setSession(SessionRecord.newBuilder().setHost("here"))),
                        OpenSessionReply.class)
                .getSession();
    }

    EndSessionOutcome endSession(long session) {
        EndSessionOutcome outcome = apply(
                NamesCommand.newBuilder()
                        .setEndSession(EndSessionCommand.newBuilder().setSession(session)),
                EndSessionOutcome.class);
        deleteFreeOrphans();
        return outcome;
    }

    <R> R read(Function<NamesReader, R> question) {
        try (StateView view = store.view(KvStore.NEWEST)) {
            return question.apply(new NamesReader(view));
        }
    }

    Inode inode(long id) {
        return read(names -> names.inode(new InodeId(id))).orElseThrow();
    }

    /** Every key and value, in order. */
    List<String> dump() {
        List<String> lines = new ArrayList<>();
        try (StateView view = store.view(KvStore.NEWEST)) {
            for (int kind = 1; kind < 256; kind++) {
                byte[] prefix = {(byte) kind};
                view.scan(
                        prefix,
                        prefix,
                        (key, value) -> lines.add(HexFormat.of().formatHex(key) + " "
                                + HexFormat.of().formatHex(value)));
            }
        }
        return lines;
    }

    static Optional<Errno> errno(NameOutcome outcome) {
        return Errno.ofCode(outcome.getRefusal().getErrno());
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    @Override
    public void close() {
        group.close();
    }
}
