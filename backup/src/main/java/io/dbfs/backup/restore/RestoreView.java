package io.dbfs.backup.restore;

import io.dbfs.backup.restic.Cancellation;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.Progress;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import io.dbfs.common.fs.KernelCache;
import io.dbfs.host.CommandError;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * The staging directory as restic sees it. Blocks of zeros become holes, which is correct because restic writes each range of a new
 * file once. Any failed change cancels the restore, because restic ignores the errors of several calls. Thread-safe.
 */
final class RestoreView extends ForwardingFileSystem {
    private static final int BLOCK_BYTES = 4096;
    private static final ByteBuffer ZEROS = ByteBuffer.allocate(BLOCK_BYTES).asReadOnlyBuffer();

    /** Smaller files are not extended in advance, so that the mount can write them to packs. */
    private static final long PREALLOCATED_BYTES_MIN = 1 << 20;

    private final InodeId root;
    private final Progress.Step step;
    private final Cancellation cancellation;
    private final DeferredAttributes attributes;

    RestoreView(
            FileSystem files,
            InodeId root,
            DeferredAttributes attributes,
            Progress.Step step,
            Cancellation cancellation) {
        super(files);
        this.attributes = attributes;
        this.root = root;
        this.step = step;
        this.cancellation = cancellation;
    }

    @Override
    public InodeId root() {
        return root;
    }

    @Override
    public void attach(KernelCache cache) {
        // Only restic changes these files, so the kernel needs no invalidations.
    }

    @Override
    public void write(
            Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
        ByteBuffer data = source.slice();
        change(() -> {
            for (int start = 0; start < data.limit(); ) {
                int end = runEnd(data, offset, start, /* zeros= */ false);
                if (end > start) {
                    super.write(caller, inode, handle, offset + start, data.slice(start, end - start), flags);
                }
                start = runEnd(data, offset, end, /* zeros= */ true);
                if (start > end && start == data.limit()) {
                    extend(caller, inode, offset + start);
                }
            }
        });
        source.position(source.limit());
        step.add(data.limit());
    }

    /** Returns the end of the consecutive blocks that are, or are not, all zeros. Blocks are aligned in the file. */
    private static int runEnd(ByteBuffer data, long fileOffset, int from, boolean zeros) {
        int at = from;
        while (at < data.limit()) {
            int length = Math.min(data.limit() - at, BLOCK_BYTES - Math.floorMod(fileOffset + at, BLOCK_BYTES));
            if ((data.get(at) == 0 && data.slice(at, length).equals(ZEROS.slice(0, length))) != zeros) {
                break;
            }
            at += length;
        }
        return at;
    }

    /** Only sets the size, because a sparse file may be larger than the free space. */
    @Override
    public void allocate(Caller caller, InodeId inode, HandleId handle, int mode, long offset, long length) {
        if (mode != 0) {
            throw new FsException(Errno.EOPNOTSUPP);
        }
        if (offset + length > PREALLOCATED_BYTES_MIN) {
            change(() -> extend(caller, inode, offset + length));
        }
    }

    /** The kernel serializes the writes of a file, so the size cannot change between the two calls. */
    private void extend(Caller caller, InodeId inode, long size) {
        if (getAttributes(caller, inode, Optional.empty()).sizeBytes() < size) {
            var _ = super.setAttributes(caller, inode, Optional.empty(), AttributeChange.NONE.withSizeBytes(size));
        }
    }

    @Override
    public void flush(InodeId inode, HandleId handle) {
        change(() -> super.flush(inode, handle));
    }

    @Override
    public Created create(Caller caller, InodeId parent, Name name, int mode, int flags) {
        return changeAndGet(() -> super.create(caller, parent, name, mode, flags));
    }

    @Override
    public Attributes setAttributes(Caller caller, InodeId inode, Optional<HandleId> handle, AttributeChange change) {
        return changeAndGet(() -> {
            if (change.sizeBytes().isEmpty()) {
                return attributes.add(inode, change);
            }
            attributes.await(inode);
            return super.setAttributes(caller, inode, handle, change);
        });
    }

    @Override
    public void setXattr(Caller caller, InodeId inode, byte[] name, byte[] value, XattrMode mode) {
        change(() -> {
            // A later change of the owner would remove capabilities, and one of the mode would alter an ACL.
            attributes.await(inode);
            super.setXattr(caller, inode, name, value, mode);
        });
    }

    @Override
    public void removeXattr(Caller caller, InodeId inode, byte[] name) {
        requireXattr(caller, inode, name);
        change(() -> attributes.await(inode));
        // A change of the owner may have removed it.
        requireXattr(caller, inode, name);
        change(() -> super.removeXattr(caller, inode, name));
    }

    /** The kernel and restic also try to remove attributes that do not exist, which does not cancel the restore. */
    private void requireXattr(Caller caller, InodeId inode, byte[] name) {
        if (changeAndGet(() -> listXattrs(caller, inode)).stream()
                .noneMatch(existing -> Arrays.equals(existing, name))) {
            throw new FsException(Errno.ENODATA);
        }
    }

    /**
     * No symbolic link can be followed. restic 0.14 would set the extended attributes of a link on its target, which may be a file of this
     * host. It ignores this error, and {@link Repairs} sets them on the link.
     */
    @Override
    public byte[] readLink(Caller caller, InodeId inode) {
        throw new FsException(Errno.EOPNOTSUPP);
    }

    @Override
    public boolean keepsLocks() {
        return false;
    }

    private void change(Runnable call) {
        boolean _ = changeAndGet(() -> {
            call.run();
            return true;
        });
    }

    private <T> T changeAndGet(Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException failure) {
            cancellation.cancel("the files cannot be written: "
                    + CommandError.about(failure).line() + "; correct this, and run the command again");
            throw failure;
        }
    }
}
