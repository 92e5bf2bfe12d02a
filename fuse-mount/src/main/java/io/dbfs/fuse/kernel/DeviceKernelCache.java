package io.dbfs.fuse.kernel;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.kenai.jffi.MemoryIO;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.KernelCache;
import io.dbfs.common.fs.ReplyReceipt;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sends cache invalidations to the kernel ({@code enum fuse_notify_code}), which are encoded like replies without a request. */
final class DeviceKernelCache implements KernelCache {
    private static final int FUSE_NOTIFY_INVAL_INODE = 2;
    private static final int FUSE_NOTIFY_INVAL_ENTRY = 3;
    private static final int MAX_NOTICE_BYTES = 512;
    /** An offset that selects attributes only, no pages. */
    private static final long ATTRIBUTES_ONLY = -1;

    private static final int FUSE_EXPIRE_ONLY = 1;
    /**
     * Without {@link #FUSE_EXPIRE_ONLY}. An expired entry stays in the kernel's dentry tree. If its directory was moved remotely, and
     * the kernel next looks it up as the last component of a rename between directories, it cannot move the dentry and fails with
     * ESTALE. A dropped entry is re-created in its new place; programs that work in the directory can continue, but cannot
     * determine its path until then.
     */
    private static final int DROP = 0;

    private final Outlet outlet;
    private final Outlet blockingOutlet;
    /** A pool, because some notices block in the kernel, and non-blocking ones must not wait for them. */
    private final Queue<Notice> spare = new ConcurrentLinkedQueue<>();
    /** Read-locked while a notice is being sent. */
    private final ReadWriteLock lifetime = new ReentrantReadWriteLock();

    @GuardedBy("lifetime")
    private boolean closed;

    private final Predicate<Negotiation.Flag> agreed;
    private final NodeIds nodes;
    private final Requests requests;
    private final ChangedPermissions permissions;

    /**
     * @param blockingOutlet for the notices that wait for a lock in the kernel
     * @param agreed the negotiated flags
     */
    DeviceKernelCache(
            Outlet outlet,
            Outlet blockingOutlet,
            Predicate<Negotiation.Flag> agreed,
            NodeIds nodes,
            Requests requests,
            ChangedPermissions permissions) {
        this.requests = requests;
        this.permissions = permissions;
        this.nodes = nodes;
        this.outlet = outlet;
        this.blockingOutlet = blockingOutlet;
        this.agreed = agreed;
    }

    @Override
    public boolean mapsDirectFiles() {
        return agreed.test(Negotiation.Flag.FUSE_DIRECT_IO_ALLOW_MMAP);
    }

    @Override
    public void invalidateAttributes(InodeId inode) {
        invalidateInode(inode, ATTRIBUTES_ONLY, 0);
    }

    @Override
    public void invalidatePermissions(InodeId inode) {
        permissions.add(inode);
        invalidateAttributes(inode);
    }

    @Override
    public ReplyReceipt currentReply() {
        return requests.currentReply();
    }

    /** Sends {@code struct fuse_notify_inval_inode_out}. */
    @Override
    public void invalidateInode(InodeId inode, long offset, long lengthBytes) {
        send(
                offset == ATTRIBUTES_ONLY ? outlet : blockingOutlet,
                notice -> notice.begin(FUSE_NOTIFY_INVAL_INODE)
                        .putLong(nodes.node(inode))
                        .putLong(offset)
                        .putLong(lengthBytes));
    }

    @Override
    public void invalidateEntry(InodeId parent, Name name) {
        sendEntry(parent, name, DROP);
    }

    @Override
    public void expireEntry(InodeId parent, Name name) {
        if (agreed.test(Negotiation.Flag.FUSE_HAS_EXPIRE_ONLY)) {
            sendEntry(parent, name, FUSE_EXPIRE_ONLY);
        }
    }

    /** Sends {@code struct fuse_notify_inval_entry_out} and the name. */
    private void sendEntry(InodeId parent, Name name, int flags) {
        send(
                blockingOutlet,
                notice -> notice.begin(FUSE_NOTIFY_INVAL_ENTRY)
                        .putLong(nodes.node(parent))
                        .putInt(name.length())
                        .putInt(flags)
                        .put(name.toBytes())
                        .put((byte) 0));
    }

    /** Stops sending: the descriptor's number may be reused. */
    void close() {
        lifetime.writeLock().lock();
        try {
            closed = true;
        } finally {
            lifetime.writeLock().unlock();
        }
    }

    private void send(Outlet through, Consumer<Notice> contents) {
        lifetime.readLock().lock();
        try {
            if (!closed) {
                @Nullable Notice kept = spare.poll();
                Notice notice = kept == null ? new Notice() : kept;
                contents.accept(notice);
                through.send(notice.address, notice.finish());
                spare.add(notice);
            }
        } finally {
            lifetime.readLock().unlock();
        }
    }

    /** A buffer for one notice at a time. */
    private static final class Notice {
        private final ByteBuffer buffer =
                ByteBuffer.allocateDirect(MAX_NOTICE_BYTES).order(ByteOrder.nativeOrder());

        private final long address = MemoryIO.getInstance().getDirectBufferAddress(buffer);

        /** Starts a notice; its own struct follows. */
        ByteBuffer begin(int code) {
            return buffer.clear().putInt(0).putInt(code).putLong(0);
        }

        /** Returns the length in bytes. */
        int finish() {
            return buffer.putInt(0, buffer.position()).position();
        }
    }
}
