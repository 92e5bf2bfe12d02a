package io.dbfs.client;

import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.KernelCache;
import io.dbfs.common.fs.ReplyReceipt;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/**
 * Records notices to the kernel: "#2" for attributes, "#2@4096" for pages from that offset on, "#1/name" for a name, "#1/name?"
 * for an expired name.
 */
public final class RecordingKernel implements KernelCache {
    public final List<String> notices = new CopyOnWriteArrayList<>();
    private volatile CountDownLatch pages = new CountDownLatch(0);

    /** The reply to the request that the test is making. */
    public volatile ReplyReceipt reply = ReplyReceipt.NONE;

    /** Blocks page invalidations. */
    public void holdPages() {
        pages = new CountDownLatch(1);
    }

    public void dropPages() {
        pages.countDown();
    }

    @Override
    public void invalidateAttributes(InodeId inode) {
        notices.add(inode.toString());
    }

    @Override
    public void invalidateInode(InodeId inode, long offset, long lengthBytes) {
        try {
            pages.await();
        } catch (InterruptedException e) {
            // The mount is closing.
            Thread.currentThread().interrupt();
            return;
        }
        notices.add(inode + "@" + offset);
    }

    @Override
    public void invalidatePermissions(InodeId inode) {
        invalidateAttributes(inode);
    }

    @Override
    public ReplyReceipt currentReply() {
        return reply;
    }

    @Override
    public boolean mapsDirectFiles() {
        return true;
    }

    @Override
    public void expireEntry(InodeId parent, Name name) {
        notices.add(parent + "/" + name + "?");
    }

    @Override
    public void invalidateEntry(InodeId parent, Name name) {
        notices.add(parent + "/" + name);
    }
}
