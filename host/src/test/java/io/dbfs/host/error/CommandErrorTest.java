package io.dbfs.host.error;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.ExitCode;
import io.grpc.Status;
import org.junit.jupiter.api.Test;

class CommandErrorTest {
    @Test
    void aRefusalIsNotReportedAsAFailureOfTheServer() {
        Status refusal = Status.PERMISSION_DENIED.withDescription("mount web may not call Stat");

        assertEquals(
                new CommandError("permission denied: mount web may not call Stat", ExitCode.FAILED, true),
                CommandError.about(refusal.asRuntimeException()));
    }
}
