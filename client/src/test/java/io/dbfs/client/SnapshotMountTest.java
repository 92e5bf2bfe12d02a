package io.dbfs.client;

import static io.dbfs.client.TestMount.assertErrno;
import static io.dbfs.client.TestSnapshots.names;
import static io.dbfs.client.TestSnapshots.read;
import static io.dbfs.client.TestSnapshots.stat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.AttributeChange;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.access.XattrRules;
import io.dbfs.common.fs.FileSystem;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The filesystem of {@code -o snapshot=NAME}. */
final class SnapshotMountTest {
    @Test
    void itHasTheLiveNumbersAndTheRealPrivilegesButNothingElseOfTheLiveFiles() throws IOException {
        byte[] capability = XattrRules.CAPABILITY.toByteArray();
        byte[] granted = HexFormat.of().parseHex("0100000200200000000000000000000000000000");
        try (TestSystem system = new TestSystem()) {
            TestMount live = system.patientMount().in("d");
            live.put("f", new byte[] {1});
            InodeId file = live.inode("f");
            live.fileSystem.setAttributes(Caller.ROOT, file, Optional.empty(), AttributeChange.NONE.withMode(06755));
            live.fileSystem.setXattr(Caller.ROOT, file, capability, granted, FileSystem.XattrMode.CREATE);
            new TestSnapshots(system).take("one");
            live.put("f", new byte[] {2, 2});
            live.put("later", new byte[1]);

            FileSystem files = live.fileSystem.snapshot("one");

            Attributes unread = stat(files, "d/f");
            assertEquals(file, unread.inode());
            assertEquals(06755, unread.mode());
            assertArrayEquals(granted, files.getXattr(Caller.ROOT, file, capability));
            assertArrayEquals(new byte[] {1}, read(files, "d/f"));
            assertEquals(unread, stat(files, "d/f"));
            assertEquals(List.of("f"), names(files, "d"));
            assertEquals(
                    files.root(),
                    files.lookupParent(Caller.ROOT, files.root()).attributes().inode());
            assertErrno(Errno.EROFS, () -> files.open(Caller.ROOT, file, TestMount.READ_WRITE));
            assertErrno(Errno.EROFS, () -> files.makeDirectory(Caller.ROOT, files.root(), Name.of("new"), 0755));
            assertErrno(Errno.ENOENT, () -> files.lookupSelf(Caller.ROOT, live.inode("later")));
            assertErrno(Errno.ENOENT, () -> stat(files, ".snapshots"));
            assertErrno(Errno.ENOENT, () -> live.fileSystem.snapshot("two"));
        }
    }

    @Test
    void aTraversalNeedsNoRequestForTheNamesThatItHasListed() throws IOException {
        try (TestSystem system = new TestSystem()) {
            TestMount live = system.patientMount().in("d");
            for (int file = 0; file < 50; file++) {
                live.put("f" + file, new byte[1]);
            }
            new TestSnapshots(system).take("one");
            FileSystem files = live.fileSystem.snapshot("one");
            InodeId directory = stat(files, "d").inode();
            List<String> listed = names(files, "d");

            Map<String, Long> calls = live.calls(() -> listed.forEach(name -> assertEquals(
                    1,
                    files.lookup(Caller.ROOT, directory, Name.of(name))
                            .attributes()
                            .sizeBytes())));
            assertEquals(50, listed.size());
            assertEquals(Map.of(), calls);
        }
    }
}
