package io.dbfs.daemon;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.common.Caller;
import io.dbfs.common.fs.FileSystem;
import java.util.Optional;

/**
 * Runs read-only operations in the successor of a reload while the old daemon still serves the mount. If they fail, the
 * reload fails without affecting the mount. Otherwise the successor has loaded its classes before programs have to wait
 * for it.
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
