package io.dbfs.client.operations;

import io.dbfs.client.contents.ContentsChange;
import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.inode.OpenFile;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.AttributeChange.TimeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import java.time.InstantSource;
import java.util.OptionalLong;

/**
 * chmod, chown, truncate and utimensat. Identity is changed at the supernode, size and times of regular files at their cluster.
 * Thread-safe; blocks.
 */
public final class AttributeChanges {
    private final NameOperations names;
    private final FileOperations files;
    private final AttributeService stats;
    private final InstantSource clock;

    public AttributeChanges(NameOperations names, FileOperations files, AttributeService stats, InstantSource clock) {
        this.names = names;
        this.files = files;
        this.stats = stats;
        this.clock = clock;
    }

    public Attributes apply(Caller caller, InodeId inode, AttributeChange change) {
        Identity identity = stats.oldIdentity(inode);
        boolean regular = identity.isRegular();
        boolean times =
                change.atime().kind() != TimeChange.Kind.KEEP || change.mtime().kind() != TimeChange.Kind.KEEP;
        if (change.sizeBytes().isPresent() && !regular) {
            throw new FsException(identity.isDirectory() ? Errno.EISDIR : Errno.EINVAL);
        }
        if (change.atime().kind() != TimeChange.Kind.KEEP) {
            stats.atimes().forget(inode);
        }
        if (change.mode().isPresent()
                || change.uid().isPresent()
                || change.gid().isPresent()
                || (times && !regular)) {
            setIdentity(caller, inode, change, !regular);
        }
        if (regular && (times || change.sizeBytes().isPresent())) {
            files.with(identity, file -> setContents(caller, file, change));
        }
        return stats.of(inode);
    }

    private void setIdentity(Caller caller, InodeId inode, AttributeChange change, boolean withTimes) {
        NameCommand.SetIdentity set = NameCommand.SetIdentity.of(inode, change, withTimes);
        try {
            names.execute(caller, set);
        } catch (FsException e) {
            if (e.errno() != Errno.ENOENT) {
                throw e;
            }
            stats.changeRemoved(set, TimeSource.epochNanos(clock));
        }
    }

    private void setContents(Caller caller, OpenFile file, AttributeChange change) {
        if (change.sizeBytes().isPresent()) {
            files.dropCapability(caller, file);
            files.resize(
                    caller.intent(),
                    file,
                    ContentsChange.of(file.identity(), change),
                    change.sizeBytes().getAsLong());
        } else if (!file.writer().setTimesWithCommit(nanos(change.atime()), nanos(change.mtime()))) {
            file.writer().change(caller.intent(), ContentsChange.of(file.identity(), change));
        }
    }

    private OptionalLong nanos(TimeChange change) {
        return switch (change.kind()) {
            case KEEP -> OptionalLong.empty();
            case NOW -> OptionalLong.of(TimeSource.epochNanos(clock));
            case SET -> OptionalLong.of(change.nanos());
        };
    }
}
