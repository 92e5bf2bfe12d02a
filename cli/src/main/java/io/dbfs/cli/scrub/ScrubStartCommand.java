package io.dbfs.cli.scrub;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemOptions;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.proto.ListedNode;
import io.dbfs.proto.ScrubGrpc;
import io.dbfs.proto.StartScrubReply;
import io.dbfs.proto.StartScrubRequest;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code dbfs scrub start}. */
@Command(
        name = "start",
        description = {
            "Starts a scrub on all nodes without waiting for `scrub_interval`.",
            "A scrub that is already running continues. The command returns immediately; use `dbfs scrub"
                    + " status` to follow the progress."
        },
        footer = "dbfs scrub start")
public final class ScrubStartCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Mixin
    private SystemOptions system;

    @Override
    public void run() {
        Logs.ofTool(common);
        try (SystemAccess access = new SystemAccess(system)) {
            Map<ListedNode, StartScrubRequest> requests = new LinkedHashMap<>();
            access.ledStatus().getClustersList().stream()
                    .flatMap(cluster -> access.nodes(cluster).stream())
                    .forEach(node -> requests.put(
                            node,
                            StartScrubRequest.newBuilder()
                                    .setNodeId(node.getRecord().getNodeId())
                                    .build()));
            Map<ListedNode, StartScrubReply> replies = access.each(requests, ScrubGrpc.getStartScrubMethod());
            PrintWriter out = spec.commandLine().getOut();
            replies.forEach((node, reply) -> out.println(
                    node.getRecord().getName() + ": scrubbing since " + ScrubReport.time(reply.getBeganMillis())));
            out.flush();
            requireAll(requests.keySet(), replies);
        }
    }

    private static void requireAll(Set<ListedNode> nodes, Map<ListedNode, StartScrubReply> replies) {
        String silent = nodes.stream()
                .filter(node -> !replies.containsKey(node))
                .map(node -> node.getRecord().getName())
                .collect(Collectors.joining(", "));
        if (!silent.isEmpty()) {
            throw CommandFailure.failed(
                    "no response from " + silent + "; start these nodes, then run the command again");
        }
    }
}
