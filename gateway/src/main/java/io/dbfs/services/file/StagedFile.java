package io.dbfs.services.file;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.common.Caller;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.services.path.References;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes a file atomically. A staged file either has no name, or waits in the directory of incomplete uploads, which no path
 * reaches. An unnamed file takes a free name with one link. Only a rename can replace an entry, so a replacement is set aside
 * first. The caller keeps the file open, checks permissions and syncs the contents. Used by one thread at a time.
 */
public final class StagedFile {
    private static final Logger LOG = LoggerFactory.getLogger(StagedFile.class);

    private final FileSystem fileSystem;
    private final Caller caller;
    private final InodeId inode;
    /** The file's name in the directory of incomplete uploads, if it has one. */
    private @Nullable Name waiting;

    private StagedFile(FileSystem fileSystem, Caller caller, InodeId inode, @Nullable Name waiting) {
        this.fileSystem = fileSystem;
        this.caller = caller;
        this.inode = inode;
        this.waiting = waiting;
    }

    /** Stages a file that has no name. */
    public static StagedFile unnamed(FileSystem fileSystem, Caller caller, InodeId inode) {
        return new StagedFile(fileSystem, caller, inode, null);
    }

    /** Stages the file of a resumable transfer, which is already in the directory of incomplete uploads. */
    static StagedFile ofTransfer(FileSystem fileSystem, InodeId inode, Name name) {
        return new StagedFile(fileSystem, Caller.ROOT, inode, name);
    }

    /**
     * Links the file into the directory of incomplete uploads, where no directory quota applies, and returns its name there.
     * Idempotent.
     */
    @CanIgnoreReturnValue
    public Name setAside() {
        if (waiting == null) {
            Name name = Name.of("upload-" + UUID.randomUUID());
            link(InodeId.TRANSFERS, name);
            waiting = name;
        }
        return waiting;
    }

    /**
     * Makes the file visible under a name in one step. After a failure, the file is still staged.
     *
     * @throws FsException EEXIST if the name exists and the mode is {@code NO_REPLACE}
     */
    public void publish(InodeId directory, Name name, RenameMode mode) {
        if (waiting == null && mode == RenameMode.NO_REPLACE) {
            link(directory, name);
            return;
        }
        fileSystem.rename(caller, InodeId.TRANSFERS, setAside(), directory, name, mode);
        waiting = null;
    }

    /** Publishes the file only if the name still refers to the expected inode. */
    public void publishInPlaceOf(InodeId directory, Name name, InodeId expected) {
        fileSystem.objects().replace(caller, InodeId.TRANSFERS, setAside(), directory, name, expected);
        waiting = null;
    }

    /** Deletes the file if it was set aside and not published. An unnamed file is deleted when it is closed. */
    public void discard() {
        if (waiting == null) {
            return;
        }
        try {
            fileSystem.unlink(caller, InodeId.TRANSFERS, waiting);
        } catch (FsException e) {
            LOG.warn("the incomplete upload {} will be deleted when it expires: {}", waiting, e.explanation());
        }
    }

    private void link(InodeId directory, Name name) {
        try (References references = new References(fileSystem)) {
            references.add(fileSystem.link(caller, inode, directory, name));
        }
    }
}
