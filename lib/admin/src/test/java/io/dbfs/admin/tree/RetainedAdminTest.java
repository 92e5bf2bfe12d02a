package io.dbfs.admin.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.MirrorVersions;
import io.dbfs.proto.FileAttributes;
import org.junit.jupiter.api.Test;

final class RetainedAdminTest {
    @Test
    void aFileThatWasWrittenAfterAClockCorrectionIsNotOlder() {
        assertEquals("older", RetainedAdmin.relation(file(MirrorVersions.STEP + 4, 10), file(5, 20), 30));
        assertEquals("changed", RetainedAdmin.relation(file(6, 10), file(5, 20), 30));
        assertEquals("changed", RetainedAdmin.relation(file(4, 10), file(5, 20), 15));
    }

    private static FileAttributes file(long version, long ctimeNanos) {
        return FileAttributes.newBuilder()
                .setExists(true)
                .setVersion(version)
                .setCtimeNanos(ctimeNanos)
                .build();
    }
}
