package io.dbfs.cli.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.admin.connection.GatewayFailures;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.services.Failures;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class MissingPathTest {
    @Test
    void onlyAPathThatLeadsNowhereIsTakenForAbsence() {
        assertEquals(
                Set.of(Errno.ENOENT, Errno.ENOTDIR, Errno.ELOOP),
                Arrays.stream(Errno.values())
                        .filter(errno -> GatewayFailures.isMissing(Failures.of(new FsException(errno))))
                        .collect(Collectors.toSet()));
    }
}
