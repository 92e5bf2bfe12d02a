package io.dbfs.client;

import io.dbfs.client.coherence.CacheValidity;
import io.dbfs.client.coherence.InvalidationTable;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.ClusterId;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.Whence;
import io.dbfs.common.takeover.Intent;
import io.dbfs.rpc.RpcCounter;
import io.dbfs.rpc.wire.WirePool;
import io.dbfs.support.invalidation.CacheLeaseTimes;
import io.dbfs.testing.Await;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.function.Executable;

/** A mount with operations as a program uses them, in the root directory. */
public final class TestMount {
    static final int WRITE_ONLY = 01;
    public static final int READ_WRITE = 02;
    static final int TRUNCATE = 01000;
    public static final int APPEND = 02000;
    static final int SYNC = 04010000;
    /** A repeated upload changes the requests that tests count, so a busy host must not cause one. */
    static final Duration UPLOAD_TIMEOUT = Duration.ofSeconds(14);

    public final DbfsFileSystem fileSystem;
    final LeaseClock leaseClock;
    final Caller caller;
    private final RpcCounter counter;
    private final ForegroundCalls foreground;
    private final WirePool chunks;
    private final InodeId directory;

    /** An open file. */
    public record Fd(InodeId inode, HandleId handle) {}

    /** {@code chunks}: the mount's channels for chunk data. */
    TestMount(
            DbfsFileSystem fileSystem,
            LeaseClock leaseClock,
            RpcCounter counter,
            ForegroundCalls foreground,
            WirePool chunks) {
        this(fileSystem, leaseClock, counter, foreground, chunks, InodeId.ROOT, Caller.ROOT);
    }

    private TestMount(
            DbfsFileSystem fileSystem,
            LeaseClock leaseClock,
            RpcCounter counter,
            ForegroundCalls foreground,
            WirePool chunks,
            InodeId directory,
            Caller caller) {
        this.caller = caller;
        this.chunks = chunks;
        this.foreground = foreground;
        this.fileSystem = fileSystem;
        this.leaseClock = leaseClock;
        this.counter = counter;
        this.directory = directory;
    }

    /** The same mount, for the names of another directory, which is made if it is missing. */
    TestMount in(String name) {
        InodeId other;
        try {
            other = inode(name);
        } catch (FsException missing) {
            other = fileSystem
                    .makeDirectory(caller, directory, Name.of(name), 0755)
                    .attributes()
                    .inode();
        }
        return new TestMount(fileSystem, leaseClock, counter, foreground, chunks, other, caller);
    }

    /** Returns the same mount, whose operations belong to a request with this intent. */
    TestMount serving(Intent intent) {
        return new TestMount(fileSystem, leaseClock, counter, foreground, chunks, directory, caller.withIntent(intent));
    }

    /** Uses a file, and waits until the invalidation streams of supernode and cluster are alive. */
    void awaitStreams() {
        put("awaiting-streams", new byte[1]);
        close(open("awaiting-streams", 0));
        unlink("awaiting-streams");
        awaitLiveStreams();
    }

    /** Waits until the invalidation streams of supernode and cluster are alive. */
    void awaitLiveStreams() {
        Await.until("the invalidation streams are alive", () -> streams().allMatch(InvalidationTable::isAlive));
    }

    /** Waits for the supernode's invalidations of all earlier changes. They precede its reply to the next ping. */
    void awaitInvalidations() {
        InvalidationTable names = fileSystem.mount.validity.names();
        long earlierLeasesEnd = leaseClock.getAsLong() + CacheLeaseTimes.LEASE.toNanos();
        Await.until("a later ping is answered", () -> {
            long earlierLeaseLeft = earlierLeasesEnd - leaseClock.getAsLong();
            return names.leaseNanos() > Math.max(0, earlierLeaseLeft);
        });
    }

    private Stream<InvalidationTable> streams() {
        CacheValidity validity = fileSystem.mount.validity;
        return Stream.of(validity.names(), validity.contents(new ClusterId(1)));
    }

    private boolean openStreamsAreAlive() {
        return streams().allMatch(stream -> stream.subscriber() == 0 || stream.isAlive());
    }

    Fd create(String name) {
        FileSystem.Created created = fileSystem.create(caller, directory, Name.of(name), 0644, READ_WRITE);
        return new Fd(created.entry().attributes().inode(), created.opened().handle());
    }

    public Fd open(String name, int flags) {
        InodeId inode = inode(name);
        return new Fd(inode, fileSystem.open(caller, inode, flags).handle());
    }

    InodeId inode(String name) {
        return fileSystem.lookup(caller, directory, Name.of(name)).attributes().inode();
    }

    public void write(Fd fd, long offset, byte[] bytes) {
        fileSystem.write(caller, fd.inode(), fd.handle(), offset, ByteBuffer.wrap(bytes));
    }

    public void write(Fd fd, long offset, String text) {
        write(fd, offset, text.getBytes(StandardCharsets.UTF_8));
    }

    public byte[] read(Fd fd, long offset, int length) {
        ByteBuffer target = ByteBuffer.allocate(length);
        int count = fileSystem.read(fd.inode(), fd.handle(), offset, target);
        fileSystem.readAnswered(fd.inode());
        Assertions.assertEquals(count, target.position());
        return Arrays.copyOf(target.array(), count);
    }

    String text(Fd fd) {
        return new String(read(fd, 0, 1 << 20), StandardCharsets.UTF_8);
    }

    public void close(Fd fd) {
        try {
            fileSystem.flush(fd.inode(), fd.handle());
        } finally {
            fileSystem.release(fd.inode(), fd.handle());
        }
    }

    public void fsync(Fd fd) {
        fileSystem.fsync(fd.inode(), fd.handle(), false);
    }

    void syncDirectory() {
        HandleId handle = fileSystem.openDirectory(caller, directory);
        try {
            fileSystem.fsyncDirectory(caller, directory, handle, false);
        } finally {
            fileSystem.releaseDirectory(directory, handle);
        }
    }

    public void put(String name, byte[] bytes) {
        Fd fd = create(name);
        write(fd, 0, bytes);
        close(fd);
    }

    byte[] get(String name) {
        Fd fd = open(name, 0);
        byte[] bytes = read(fd, 0, Math.toIntExact(stat(name).sizeBytes()) + 1);
        close(fd);
        return bytes;
    }

    public Attributes stat(String name) {
        return fileSystem.lookup(caller, directory, Name.of(name)).attributes();
    }

    public Attributes stat(Fd fd) {
        return fileSystem.getAttributes(caller, fd.inode(), Optional.of(fd.handle()));
    }

    public Attributes change(Fd fd, AttributeChange change) {
        return fileSystem.setAttributes(caller, fd.inode(), Optional.of(fd.handle()), change);
    }

    public void truncate(Fd fd, long size) {
        change(fd, AttributeChange.NONE.withSizeBytes(size));
    }

    public void allocate(Fd fd, int mode, long offset, long length) {
        fileSystem.allocate(caller, fd.inode(), fd.handle(), mode, offset, length);
    }

    long seek(Fd fd, long offset, Whence whence) {
        return fileSystem.seek(fd.inode(), fd.handle(), offset, whence);
    }

    long copy(Fd source, long from, Fd target, long to, long length) {
        return fileSystem.copyRange(
                caller,
                new FileSystem.FileRange(source.inode(), source.handle(), from),
                new FileSystem.FileRange(target.inode(), target.handle(), to),
                length);
    }

    void removeDirectory(String name) {
        fileSystem.removeDirectory(caller, directory, Name.of(name));
    }

    void unlink(String name) {
        fileSystem.unlink(caller, directory, Name.of(name));
    }

    void rename(String name, String newName) {
        fileSystem.rename(caller, directory, Name.of(name), directory, Name.of(newName), FileSystem.RenameMode.REPLACE);
    }

    void link(String name, String newName) {
        fileSystem.link(caller, inode(name), directory, Name.of(newName));
    }

    /** Names and sizes in the root directory, without "." and "..". */
    public Map<String, Long> list() {
        return list(directory);
    }

    public Map<String, Long> list(InodeId directory) {
        Map<String, Long> entries = new TreeMap<>();
        HandleId handle = fileSystem.openDirectory(caller, directory);
        fileSystem.readDirectory(caller, directory, handle, 0, (name, inode, type, cookie, entry) -> {
            String text = new String(name, StandardCharsets.UTF_8);
            if (!text.equals(".") && !text.equals("..")) {
                entries.put(
                        text, entry.map(known -> known.attributes().sizeBytes()).orElse(-1L));
            }
            return true;
        });
        fileSystem.releaseDirectory(directory, handle);
        return entries;
    }

    public static void assertErrno(Errno expected, Executable call) {
        Assertions.assertEquals(
                expected, Assertions.assertThrows(FsException.class, call).errno());
    }

    /**
     * Counts the calls that {@code action} makes, by method without package, and "chunks" for chunks written or read. Excludes
     * calls for the session, reports, streams and timers. The cache leases do not expire meanwhile.
     */
    public Map<String, Long> calls(Runnable action) {
        return calls(action, foreground::counts);
    }

    /** The same, including the calls that {@link ForegroundCalls} omits. */
    public Map<String, Long> allCalls(Runnable action) {
        return calls(action, counter::counts);
    }

    private Map<String, Long> calls(Runnable action, Supplier<Map<String, Long>> counts) {
        return leaseClock.withLeases(this::openStreamsAreAlive, () -> count(action, counts));
    }

    private Map<String, Long> count(Runnable action, Supplier<Map<String, Long>> counts) {
        Map<String, Long> before = counts.get();
        long chunksBefore = chunks.chunkExchanges();
        action.run();
        Map<String, Long> calls = new LinkedHashMap<>();
        counts.get().forEach((method, count) -> {
            long made = count - before.getOrDefault(method, 0L);
            if (made > 0
                    && !method.contains("Sessions/")
                    && !method.contains("Changes/")
                    && !method.contains("KeepLeases")) {
                calls.put(method.replace("dbfs.v1.", ""), made);
            }
        });
        long chunksMoved = chunks.chunkExchanges() - chunksBefore;
        if (chunksMoved > 0) {
            calls.put("chunks", chunksMoved);
        }
        return calls;
    }
}
