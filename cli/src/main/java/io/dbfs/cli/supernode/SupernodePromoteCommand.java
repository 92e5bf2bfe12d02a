package io.dbfs.cli.supernode;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.common.refusal.Refusals;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.PromoteSupernodeReply;
import io.dbfs.proto.PromoteSupernodeRequest;
import io.dbfs.proto.RegistryGrpc;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code dbfs supernode promote HOST:PORT}. */
@Command(
        name = "promote",
        description = {
            "Makes one process the only member after quorum is permanently lost.",
            "The process must be running and may be a learner (a non-voting standby). Changes that it"
                    + " has not received are lost.",
            "Never start the other processes with their old data again. The command fails if one of them" + " responds."
        },
        footer = "dbfs supernode promote host2:7400")
public final class SupernodePromoteCommand implements Runnable {
    /** It asks the others first, and is elected then. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Duration CONTACT = Duration.ofSeconds(10);

    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Mixin
    private SupernodeChange change;

    @Override
    public void run() {
        Logs.ofTool(common);
        String address = change.address();
        requireAnswer(address);
        try (SystemAccess access = new SystemAccess(List.of(address), TIMEOUT)) {
            PromoteSupernodeReply reply = access.each(
                            List.of(address),
                            RegistryGrpc.getPromoteSupernodeMethod(),
                            PromoteSupernodeRequest.getDefaultInstance())
                    .get(address);
            if (reply == null) {
                throw CommandFailure.unavailable(address + " is not responding");
            }
            if (Refusals.refused(reply.getRefusal())) {
                throw CommandFailure.failed(reply.getRefusal().getMessage());
            }
            change.print(spec.commandLine().getOut(), "promoted", text(reply));
        }
    }

    /** So that nobody waits a minute for a process that does not run. */
    private static void requireAnswer(String address) {
        try (SystemAccess access = new SystemAccess(List.of(address), CONTACT)) {
            GetStatusReply unused = access.status();
        }
    }

    private static String text(PromoteSupernodeReply reply) {
        String state = reply.getLastChangeNanos() == 0
                ? ""
                : "; its last change was made at "
                        + Instant.ofEpochSecond(0, reply.getLastChangeNanos()).truncatedTo(ChronoUnit.MILLIS)
                        + ", and later changes are lost";
        String lost = reply.getLostCount() == 0
                ? ""
                : ". Never start these processes with their old data again: " + String.join(", ", reply.getLostList());
        return "is now the only member of the supernode" + state + lost;
    }
}
