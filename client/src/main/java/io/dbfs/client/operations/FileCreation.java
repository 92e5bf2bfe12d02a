package io.dbfs.client.operations;

import io.dbfs.client.inode.AttributeService;
import io.dbfs.client.inode.FileTable;
import io.dbfs.client.inode.OpenFile;
import io.dbfs.client.inode.OpenFlags;
import io.dbfs.client.inode.UnnamedFiles;
import io.dbfs.client.model.EntryName;
import io.dbfs.client.model.Identity;
import io.dbfs.client.model.NameCommand;
import io.dbfs.client.model.NameOutcome;
import io.dbfs.common.Caller;
import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.buffer.HeapBudget.Reservation;
import io.dbfs.common.fs.FileSystem;

/** Creates regular files, with or without a name, and opens them. Thread-safe; blocks. */
public final class FileCreation {
    private final NameOperations names;
    private final AttributeService stats;
    private final FileTable table;
    private final FileOperations files;
    private final UnnamedFiles unnamed = new UnnamedFiles();

    public FileCreation(NameOperations names, AttributeService stats, FileTable table, FileOperations files) {
        this.names = names;
        this.stats = stats;
        this.table = table;
        this.files = files;
    }

    public FileSystem.Created create(Caller caller, InodeId parent, Name name, int mode, OpenFlags flags) {
        return files.opening(
                caller,
                memory -> create(
                        caller,
                        NameCommand.Create.file(new EntryName(parent, name), mode, flags.exclusive()),
                        flags,
                        memory));
    }

    /** Creates a new file in a given cluster, and opens it for reading and writing. */
    public FileSystem.Created createIn(Caller caller, EntryName entry, int mode, ClusterId home) {
        return files.opening(
                caller,
                memory -> create(caller, NameCommand.Create.fileIn(entry, mode, home), OpenFlags.O_RDWR, memory));
    }

    private FileSystem.Created create(Caller caller, NameCommand.Create command, OpenFlags flags, Reservation memory) {
        EntryName entry = command.entry();
        NameOutcome outcome = names.execute(caller, command);
        Identity identity = outcome.inode();
        if (!outcome.created()) {
            OpenChecks.requireOwner(caller, identity, flags);
            FileSystem.Opened opened = files.open(caller, identity.inode(), flags, memory);
            return new FileSystem.Created(names.existing(entry, identity), opened);
        }
        OpenFile file = table.open(identity);
        return new FileSystem.Created(names.made(entry, identity), files.opened(caller.intent(), file, flags, memory));
    }

    /** open(2) with O_TMPFILE. */
    public FileSystem.Created createUnnamed(Caller caller, InodeId parent, int mode, OpenFlags flags) {
        return files.opening(
                caller,
                memory -> createUnnamed(
                        caller, new NameCommand.CreateUnnamed(parent, mode, flags.exclusive()), flags, memory));
    }

    /** Creates an unnamed file, and opens it for reading and writing. */
    FileSystem.Created createUnnamed(Caller caller, NameCommand.CreateUnnamed command) {
        return files.opening(caller, memory -> createUnnamed(caller, command, OpenFlags.O_RDWR, memory));
    }

    private FileSystem.Created createUnnamed(
            Caller caller, NameCommand.CreateUnnamed command, OpenFlags flags, Reservation memory) {
        OpenFile file = unnamed.make(() -> {
            Identity identity = names.execute(caller, command).inode();
            return table.open(identity);
        });
        file.orphaned();
        file.createdIn(command.parent());
        FileSystem.Entry entry =
                new FileSystem.Entry(stats.ofNew(file.identity()), 0, stats.forKernelNanos(file.inode()));
        return new FileSystem.Created(entry, files.opened(caller.intent(), file, flags, memory));
    }

    /** Whether this unlinked inode may be a file that {@link #createUnnamed} is about to open. */
    public boolean mayBeCreating(InodeId inode) {
        return unnamed.mayBeCreating(inode);
    }
}
