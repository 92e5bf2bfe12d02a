package io.dbfs.daemon;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.common.Caller;
import io.dbfs.common.fs.FileSystem;
import java.util.Optional;

/**
 * Lets the successor of a reload use the system while the old daemon still serves. A successor that cannot do that fails without
 * disturbing the mount, and one that can has loaded its classes by the time that programs wait for it. It changes nothing.
 */
final class Rehearsal {
    private Rehearsal() {}

    /** Closes the filesystem afterwards, which must have a session of its own. */
    static void run(DbfsFileSystem fileSystem, MountPlan plan) {
        try (fileSystem) {
            FileSystem files = MountService.forKernel(fileSystem, plan);
            fileSystem.takeOver();
            files.getAttributes(Caller.ROOT, files.root(), Optional.empty());
            files.statFilesystem(Caller.ROOT, files.root());
        }
    }
}
