package io.dbfs.fuse.kernel;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.takeover.Intent;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request, read field by field. Reading beyond its end throws a {@link BufferUnderflowException}: it is malformed. */
final class Request {
    /** {@code struct fuse_in_header}. */
    static final int HEADER_BYTES = 40;

    private static final int OPCODE_AT = 4;
    static final int UNIQUE_AT = 8;

    private final ByteBuffer bytes;
    private final NodeIds nodes;
    private int opcode;
    private long unique;
    private long node;
    private Caller caller = Caller.ROOT;

    Request(ByteBuffer bytes, NodeIds nodes) {
        this.bytes = bytes;
        this.nodes = nodes;
    }

    /**
     * Starts reading a request of this length, at its first field after the header.
     *
     * @throws BufferUnderflowException if it is shorter than its header says
     */
    void begin(Intent intent, int length) {
        bytes.clear().limit(length);
        if (length < HEADER_BYTES) {
            throw new BufferUnderflowException();
        }
        int declared = u32();
        opcode = u32();
        unique = u64();
        node = u64();
        int uid = u32();
        int gid = u32();
        int pid = u32();
        caller = new Caller(uid, gid, pid, 0, intent);
        skip(4);
        if (declared != length) {
            throw new BufferUnderflowException();
        }
    }

    /** Whether a request that is not started yet asks for a file lock, and so depends on other programs. */
    boolean isForLock(int length) {
        Opcode kind = peekOpcode(length);
        return kind == Opcode.GETLK || kind == Opcode.SETLK || kind == Opcode.SETLKW;
    }

    /** The opcode of a request that is not started yet; null if unknown. */
    @Nullable
    Opcode peekOpcode(int length) {
        return length < HEADER_BYTES ? null : Opcode.of(bytes.clear().getInt(OPCODE_AT));
    }

    /** The kernel's number of a request that is not started yet. */
    long peekUnique() {
        return bytes.clear().getLong(UNIQUE_AT);
    }

    /** The handle at the start of a request that is not started yet. */
    Optional<HandleId> peekHandle(int length) {
        return length < HEADER_BYTES + Long.BYTES
                ? Optional.empty()
                : Optional.of(new HandleId(bytes.clear().getLong(HEADER_BYTES)));
    }

    int opcode() {
        return opcode;
    }

    long unique() {
        return unique;
    }

    long node() {
        return node;
    }

    /** The inode that the request is about. */
    InodeId inode() {
        return nodes.inode(node);
    }

    /** Another inode, which the next field names. */
    InodeId otherInode() {
        return nodes.inode(u64());
    }

    /** Returns the requesting process, with the intent of this request. */
    Caller caller() {
        return caller;
    }

    /** The caller, with the umask in the next field. If the kernel has already applied it, applying it again has no effect. */
    Caller callerWithUmask() {
        return caller().withUmask(u32());
    }

    int u32() {
        return bytes.getInt();
    }

    long u64() {
        return bytes.getLong();
    }

    HandleId handle() {
        return new HandleId(u64());
    }

    int remaining() {
        return bytes.remaining();
    }

    void skip(int count) {
        if (count > bytes.remaining()) {
            throw new BufferUnderflowException();
        }
        bytes.position(bytes.position() + count);
    }

    /** A name, terminated by NUL. */
    Name name() {
        return Name.of(text());
    }

    /** Bytes up to a NUL, which is skipped. */
    byte[] text() {
        int start = bytes.position();
        int end = start;
        while (end < bytes.limit() && bytes.get(end) != 0) {
            end++;
        }
        if (end == bytes.limit()) {
            throw new BufferUnderflowException();
        }
        byte[] text = new byte[end - start];
        bytes.get(text);
        skip(1);
        return text;
    }

    /** The next bytes without a copy: valid until the reply is written. */
    ByteBuffer data(int length) {
        if (length < 0 || length > bytes.remaining()) {
            throw new BufferUnderflowException();
        }
        ByteBuffer data = bytes.slice(bytes.position(), length);
        skip(length);
        return data;
    }
}
