package io.dbfs.cli.options;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.daemon.process.ExitCode;
import io.grpc.Status;
import org.junit.jupiter.api.Test;

class CliErrorTest {
    @Test
    void aRefusalIsNotReportedAsAFailureOfTheServer() {
        Status refusal = Status.PERMISSION_DENIED.withDescription("mount web may not call Stat");

        assertEquals(
                new CliError("permission denied: mount web may not call Stat", ExitCode.FAILED, true),
                CliError.about(refusal.asRuntimeException()));
    }
}
