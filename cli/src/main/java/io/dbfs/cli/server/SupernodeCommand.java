package io.dbfs.cli.server;

import com.google.gson.JsonObject;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.connection.Addresses;
import io.dbfs.admin.connection.Replicas;
import io.dbfs.admin.node.NodeJson;
import io.dbfs.admin.node.SupernodeAdmin;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.common.CommandFailure;
import io.dbfs.host.HostCertificate;
import io.dbfs.proto.PromoteSupernodeReply;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.server.SupernodeWithConsole;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs supernode}. */
@Command(
        name = "supernode",
        description = {
            "Runs a supernode (metadata service), or manages its members.",
            "With -c, runs one supernode process in the foreground."
        },
        footer = {"dbfs supernode -c /etc/dbfs/supernode.yaml", "dbfs supernode list"})
final class SupernodeCommand extends BaseCommand {
    /** How long {@code promote} waits for the first response. */
    private static final Duration CONTACT_TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    private ServerOptions server;

    @Override
    protected void run() throws IOException {
        server.serve(SupernodeWithConsole::start, verbose(), spec().commandLine());
    }

    @Command(
            name = "list",
            description = "Lists the supernode processes with their state and Raft role.",
            footer = "dbfs supernode list")
    void list(@Mixin SystemOptions system, @Mixin Output.Lines output) {
        List<SupernodeStatus> supernodes = system.admin().statusFromLeader().getSupernodesList();
        AlignedTable table = new AlignedTable("ADDRESS", "ROLE", "STATE", "VERSION");
        supernodes.forEach(supernode -> table.row(
                supernode.getAddress(),
                Replicas.role(supernode),
                Replicas.state(supernode.getReplica()),
                supernode.getVersion()));
        output.print(supernodes.stream().map(NodeJson::of).toList(), table);
    }

    @Command(
            name = "add",
            description = {
                "Adds a running process to the supernode.",
                "Start the process first, with `join: true` in its configuration file.",
                "With two processes, the second is a non-voting standby. Three processes tolerate one"
                        + " failure, and five tolerate two."
            },
            footer = "dbfs supernode add host2:7400")
    void add(@Mixin SystemOptions system, @Mixin SupernodeChange change) {
        if (system.admin().supernodes().add(change.address())) {
            change.print(out(), "unchanged", "is already a member of the supernode");
        } else {
            change.print(
                    out(),
                    "added",
                    "was added and is copying the metadata; dbfs supernode list shows when it becomes a voter");
        }
    }

    @Command(
            name = "remove",
            description = {
                "Removes a process from the supernode.",
                "The process can be running or stopped. The command waits until it is safe to stop the process.",
                "Fails if it is the last process or the remaining ones would not have a quorum."
            },
            footer = "dbfs supernode remove host3:7400")
    void remove(@Mixin SystemOptions system, @Mixin SupernodeChange change) {
        SupernodeAdmin supernodes = system.admin().supernodes();
        if (supernodes.remove(change.address())) {
            change.print(out(), "unchanged", "is not a member of the supernode");
        } else if (supernodes.awaitRemoved(change.address())) {
            change.print(out(), "removed", "was removed and may be stopped");
        } else {
            change.print(
                    out(), "leaving", "is being removed: stop it when it no longer appears in dbfs supernode list");
        }
    }

    @Command(
            name = "promote",
            description = {
                "Makes one process the only member after quorum is permanently lost.",
                "The process must be running and may be a learner (a non-voting standby). Changes that it"
                        + " has not received are lost.",
                "Never start the other processes with their old data again. The command fails if one of them"
                        + " responds."
            },
            footer = "dbfs supernode promote host2:7400")
    void promote(@Mixin SupernodeChange change) {
        try (AdminClient admin =
                HostCertificate.select(List.of(change.address())).connect(CONTACT_TIMEOUT, null)) {
            change.print(out(), "promoted", text(admin.supernodes().promote(change.address())));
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

    /** The argument and the output of commands that change the members of the supernode. */
    static final class SupernodeChange {
        @Parameters(index = "0", paramLabel = "HOST:PORT", description = "The API address of the process.")
        private String address;

        @Option(names = "--json", description = "Print the output as JSON.")
        private boolean json;

        /** The process to add or to remove. */
        String address() {
            List<String> parsed = Addresses.parse("HOST:PORT", address);
            if (parsed.size() > 1) {
                throw CommandFailure.usage("HOST:PORT: " + address + " (expected: one process at a time)");
            }
            return parsed.get(0);
        }

        /**
         * Prints what was done.
         *
         * @param result one word, for programs
         * @param text continues a sentence that begins with the address
         */
        void print(PrintWriter out, String result, String text) {
            if (json) {
                JsonObject object = new JsonObject();
                object.addProperty("address", address);
                object.addProperty("result", result);
                out.println(object);
            } else {
                out.println(address + " " + text);
            }
            out.flush();
        }
    }
}
