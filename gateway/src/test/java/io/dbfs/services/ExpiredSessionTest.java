package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.services.file.DownloadCache;
import io.dbfs.services.file.FileStore;
import io.dbfs.services.file.Messages;
import io.dbfs.services.file.Upload;
import io.dbfs.services.file.Uploads;
import io.dbfs.services.path.ServiceUser;
import org.junit.jupiter.api.Test;

/** The unnamed files of a gateway are deleted when its session expires. Clients repeat an upload that fails with EIO. */
final class ExpiredSessionTest extends RestoreSystem {
    @Test
    void anUploadThatBeginsWithTheOldSessionCanBeRepeated() {
        assertRetryable(new ForwardingFileSystem(files()) {
            @Override
            public FileSystem.Created createUnnamed(Caller caller, InodeId parent, int mode, int flags) {
                throw new FsException(Errno.ESTALE);
            }
        });
    }

    @Test
    void anUploadWhoseFileWasDeletedCanBeRepeated() {
        assertRetryable(new ForwardingFileSystem(files()) {
            @Override
            public FileSystem.Entry link(Caller caller, InodeId inode, InodeId parent, Name name) {
                throw new FsException(Errno.ENOENT);
            }
        });
    }

    private void assertRetryable(ForwardingFileSystem expired) {
        Uploads uploads = new Uploads(new FileStore(expired, new DownloadCache(0), false));
        FsException failure = assertThrows(FsException.class, () -> {
            try (Upload upload = uploads.begin(
                    ServiceUser.ROOT, Messages.of(destination("/file").build()))) {
                upload.complete();
            }
        });
        assertEquals(Errno.EIO, failure.errno());
    }
}
