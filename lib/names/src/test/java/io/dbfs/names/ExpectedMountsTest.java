package io.dbfs.names;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Errno;
import io.dbfs.machine.StateView;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.system.ExpectedMounts;
import io.dbfs.proto.ExpectMountCommand;
import io.dbfs.proto.ExpectedMount;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ExpectedMountsTest {
    private final NamesFixture names = new NamesFixture();

    @AfterEach
    void close() {
        names.close();
    }

    private int expect(String host, String mountPoint, String holder, boolean expected) {
        ExpectMountCommand.Builder command = ExpectMountCommand.newBuilder()
                .setMount(ExpectedMount.newBuilder()
                        .setHost(host)
                        .setMountPoint(mountPoint)
                        .setHolder(holder))
                .setExpected(expected);
        return names.apply(NamesCommand.newBuilder().setExpectMount(command), NameOutcome.class)
                .getRefusal()
                .getErrno();
    }

    private List<String> mounts() {
        try (StateView state = names.view()) {
            return new NamesReader(state)
                    .expectedMounts().stream()
                            .map(mount -> mount.getHost() + ":" + mount.getMountPoint())
                            .toList();
        }
    }

    @Test
    void aMountIsRecordedOnceAndRemovedAloneOrWithItsHost() {
        for (String mountPoint : List.of("/x", "/x", "/y", "/z")) {
            assertEquals(0, expect("a", mountPoint, "", true));
        }
        assertEquals(0, expect("b", "/x", "", true));
        assertEquals(0, expect("a", "/y", "", false));
        assertEquals(List.of("a:/x", "a:/z", "b:/x"), mounts());
        assertEquals(0, expect("a", "", "", false));
        assertEquals(List.of("b:/x"), mounts());
        assertEquals(Errno.ENOENT.code(), expect("a", "", "", false));
    }

    @Test
    void aMountOfAnExportRemovesOnlyItsOwnEntries() {
        assertEquals(0, expect("a", "/x", "", true));
        assertEquals(0, expect("a", "/y", "guest", true));
        assertEquals(0, expect("a", "", "guest", false));
        assertEquals(List.of("a:/x"), mounts());
    }

    @Test
    void entriesAreBounded() {
        assertEquals(Errno.EINVAL.code(), expect("a", "", "", true));
        assertEquals(Errno.EINVAL.code(), expect("a", "/".repeat(ExpectedMounts.MOUNT_BYTES_MAX), "", true));
        for (int number = 0; number < ExpectedMounts.MOUNTS_PER_HOLDER_MAX; number++) {
            assertEquals(0, expect("a", "/" + number, "guest", true));
        }
        assertEquals(Errno.ENOSPC.code(), expect("a", "/more", "guest", true));
    }
}
