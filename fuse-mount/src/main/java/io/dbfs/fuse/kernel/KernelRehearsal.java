package io.dbfs.fuse.kernel;

import com.kenai.jffi.MemoryIO;
import io.dbfs.common.Errno;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.metrics.CallTimes;
import io.dbfs.fuse.MountOptions;
import io.dbfs.fuse.kernel.handler.SessionHandlers;
import io.dbfs.fuse.kernel.protocol.Dispatcher;
import io.dbfs.fuse.kernel.protocol.NodeIds;
import io.dbfs.fuse.kernel.protocol.Opcode;
import io.dbfs.fuse.kernel.protocol.Reply;
import io.dbfs.fuse.kernel.protocol.Request;
import io.dbfs.fuse.kernel.protocol.RequestMemory;
import io.dbfs.fuse.kernel.protocol.Requests;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Consumer;

/**
 * Sends a filesystem the requests that a kernel sends for what programs do most, without a kernel or a mount: the code that serves them is
 * compiled by it. For one thread.
 */
public final class KernelRehearsal implements AutoCloseable {
    /** {@code struct fuse_out_header}. */
    private static final int REPLY_HEADER_BYTES = 16;
    /** {@code struct fuse_entry_out}. */
    private static final int ENTRY_BYTES = 128;
    /** {@code struct fuse_dirent} without its name. */
    private static final int NAME_OFFSET = 24;

    private static final int MAJOR = 7;
    private static final int MINOR = 45;
    private static final int INIT_UNUSED_BYTES = 44;
    private static final int LISTING_BYTES = 32 << 10;
    private static final int WRITE_ONLY = 1;
    private static final int MODE = 0100644;

    /** {@code struct fuse_setattr_in}. */
    private static final int SETATTR_BYTES = 88;

    private static final int SET_MODE_AND_OWNER = 0b111;
    private static final int SET_MTIME = 1 << 5;

    private final RequestMemory memory = new RequestMemory();
    private final Requests requests;
    private final Dispatcher dispatcher;
    private final Request request;
    private final Reply reply;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(0);
    private ByteBuffer answer = ByteBuffer.allocate(0);
    private long unique;

    public KernelRehearsal(FileSystem fileSystem, MountOptions options) {
        NodeIds nodes = new NodeIds(fileSystem.root());
        SessionHandlers beginning = new SessionHandlers(options, fileSystem);
        requests = new Requests((address, length) -> true, pid -> false, timer, new CallTimes(System::nanoTime), 0);
        DeviceKernelCache cache = new DeviceKernelCache((address, length) -> true, beginning::agreed, nodes);
        dispatcher = KernelMounter.dispatcher(fileSystem, cache, options, beginning, requests);
        request = new Request(memory.request(), nodes);
        reply = new Reply(memory, this::receive);
        send(Opcode.INIT, fileSystem.root().value(), KernelRehearsal::begin);
    }

    /** {@code struct fuse_init_in}, of a kernel that has every feature. */
    private static void begin(ByteBuffer body) {
        body.putInt(MAJOR)
                .putInt(MINOR)
                .putInt(LISTING_BYTES)
                .putInt(-1)
                .putInt(-1)
                .put(new byte[INIT_UNUSED_BYTES]);
    }

    private boolean receive(long address, int length) {
        answer = MemoryIO.getInstance().newDirectByteBuffer(address, length).order(ByteOrder.nativeOrder());
        return true;
    }

    /** Returns the node of a name; 0 if there is none. */
    public long lookup(long directory, String name) {
        ByteBuffer entry = send(Opcode.LOOKUP, directory, body -> name(body, name));
        return entry.limit() == REPLY_HEADER_BYTES ? 0 : entry.getLong(REPLY_HEADER_BYTES);
    }

    /** Lists a directory with attributes, as for {@code ls -l}; returns the number of entries. */
    public int list(long directory) {
        long handle = send(Opcode.OPENDIR, directory, body -> body.putLong(0)).getLong(REPLY_HEADER_BYTES);
        int entries = 0;
        long[] offset = {0};
        while (true) {
            ByteBuffer part =
                    send(Opcode.READDIRPLUS, directory, body -> range(body, handle, offset[0], LISTING_BYTES));
            int at = REPLY_HEADER_BYTES;
            while (at < part.limit()) {
                offset[0] = part.getLong(at + ENTRY_BYTES + Long.BYTES);
                int nameBytes = part.getInt(at + ENTRY_BYTES + 2 * Long.BYTES);
                at += ENTRY_BYTES + ((NAME_OFFSET + nameBytes + 7) & -8);
                entries++;
            }
            if (part.limit() == REPLY_HEADER_BYTES) {
                break;
            }
        }
        send(Opcode.RELEASEDIR, directory, body -> body.putLong(handle).put(new byte[16]));
        return entries;
    }

    /** Opens and reads a file; returns the bytes read. */
    public int read(long file, int bytes) {
        long handle = send(Opcode.OPEN, file, body -> body.putLong(0)).getLong(REPLY_HEADER_BYTES);
        int read =
                send(Opcode.READ, file, body -> range(body, handle, 0, bytes)).limit() - REPLY_HEADER_BYTES;
        close(file, handle);
        return read;
    }

    /** Creates, writes and closes a file, and sets its time, mode and owner as tar(1) does. */
    public void write(long directory, String name, int bytes) {
        ByteBuffer created = send(Opcode.CREATE, directory, body -> {
            body.putInt(WRITE_ONLY).putInt(MODE).putLong(0);
            name(body, name);
        });
        long file = created.getLong(REPLY_HEADER_BYTES);
        long handle = created.getLong(REPLY_HEADER_BYTES + ENTRY_BYTES);
        send(Opcode.WRITE, file, body -> {
            range(body, handle, 0, bytes);
            body.position(body.position() + bytes);
        });
        for (int changed : new int[] {SET_MTIME, SET_MODE_AND_OWNER}) {
            send(Opcode.SETATTR, file, body -> body.putInt(changed).put(new byte[SETATTR_BYTES - Integer.BYTES]));
        }
        close(file, handle);
    }

    /** Renames within a directory. */
    public void rename(long directory, String name, String newName) {
        send(Opcode.RENAME, directory, body -> {
            name(body.putLong(directory), name);
            name(body, newName);
        });
    }

    /** Removes the name of a file. */
    public void unlink(long directory, String name) {
        send(Opcode.UNLINK, directory, body -> name(body, name));
    }

    /** Makes a directory, and removes it again. */
    public void makeAndRemove(long directory, String name) {
        send(Opcode.MKDIR, directory, body -> name(body.putLong(0), name));
        send(Opcode.RMDIR, directory, body -> name(body, name));
    }

    private void close(long file, long handle) {
        send(Opcode.FLUSH, file, body -> body.putLong(handle).putLong(0).putLong(0));
        send(Opcode.RELEASE, file, body -> body.putLong(handle).putLong(0).putLong(0));
    }

    /** {@code struct fuse_read_in}, and {@code fuse_write_in} as well. */
    private static void range(ByteBuffer body, long handle, long offset, int bytes) {
        body.putLong(handle).putLong(offset).putInt(bytes).putInt(0).putLong(0).putLong(0);
    }

    private static void name(ByteBuffer body, String name) {
        body.put(name.getBytes(StandardCharsets.UTF_8)).put((byte) 0);
    }

    private ByteBuffer send(Opcode opcode, long node, Consumer<ByteBuffer> writer) {
        ByteBuffer bytes = memory.request();
        bytes.clear();
        bytes.putInt(0).putInt(opcode.code()).putLong(++unique).putLong(node).put(new byte[16]);
        writer.accept(bytes);
        int length = bytes.position();
        bytes.putInt(0, length);
        dispatcher.register(request, length);
        dispatcher.dispatch(request, length, reply);
        int errno = answer.getInt(4);
        if (errno != 0 && !(opcode == Opcode.LOOKUP && errno == -Errno.ENOENT.code())) {
            throw new IllegalStateException(opcode + " of " + node + " failed with errno " + -errno);
        }
        return answer;
    }

    @Override
    public void close() {
        requests.close();
        timer.shutdown();
        memory.close();
    }
}
