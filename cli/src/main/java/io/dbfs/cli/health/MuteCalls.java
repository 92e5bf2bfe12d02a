package io.dbfs.cli.health;

import io.dbfs.cli.system.SystemAccess;
import io.dbfs.proto.HealthChecksGrpc;
import io.dbfs.proto.MuteFindingsReply;
import io.dbfs.proto.MuteFindingsRequest;
import java.time.Duration;
import java.util.Locale;

/** Hides findings, or shows them again. */
public final class MuteCalls {
    private MuteCalls() {}

    /**
     * Mutes a code.
     *
     * @param subject empty: all
     * @param time from now on; zero: not muted any more
     */
    public static void mute(SystemAccess access, String code, String subject, Duration time) {
        MuteFindingsRequest request = MuteFindingsRequest.newBuilder()
                .setCode(code.toUpperCase(Locale.ROOT))
                .setSubject(subject)
                .setDurationMillis(time.toMillis())
                .build();
        MuteFindingsReply unused =
                access.supernode(calls -> calls.call(HealthChecksGrpc.getMuteFindingsMethod(), request));
    }
}
