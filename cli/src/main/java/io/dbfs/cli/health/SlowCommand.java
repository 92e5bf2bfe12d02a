package io.dbfs.cli.health;

import io.dbfs.cli.paths.PathOptions;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemQuery;
import io.dbfs.common.refusal.Refusals;
import io.dbfs.proto.GetSlowOperationsRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.HealthChecksGrpc;
import io.dbfs.proto.SlowMount;
import io.dbfs.proto.SlowOperation;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code dbfs slow}. */
@Command(
        name = "slow",
        description = {
            "Lists operations that have been waiting for more than a second.",
            "For mounts and gateways, it shows whether an operation is waiting for a node, a leader or a"
                    + " process that holds a lock. Mounts report these operations every 2 seconds.",
            "For supernodes and storage nodes, it shows whether a request is waiting for a disk, a"
                    + " quorum, another node or a mount that must invalidate its cache."
        },
        footer = "dbfs slow --paths")
public final class SlowCommand implements Runnable {
    @Mixin
    private SystemQuery query;

    @Mixin
    private PathOptions paths;

    @Override
    public void run() {
        try (SystemAccess access = query.open()) {
            GetStatusReply status = access.status();
            List<SlowView> slow = ask(access, status, query.err(), files -> paths.of(files, access, query.err()));
            query.print(slow, (all, out) -> out.println(SlowView.text(all)));
            SystemAccess.requireLeader(status);
        }
    }

    /**
     * What waits, the longest first. Without a leader the servers themselves say why.
     *
     * @param err gets the names of servers that do not answer
     * @param paths finds those of inodes
     */
    public static List<SlowView> ask(
            SystemAccess access,
            GetStatusReply status,
            PrintWriter err,
            Function<Set<Long>, Map<Long, List<String>>> paths) {
        List<SlowView> slow = new ArrayList<>(SlowServers.ask(access, status, err));
        if (!Refusals.refused(status.getRefusal())) {
            slow.addAll(ofMounts(access, paths));
        }
        slow.sort(SlowView.LONGEST);
        return slow;
    }

    private static List<SlowView> ofMounts(SystemAccess access, Function<Set<Long>, Map<Long, List<String>>> paths) {
        List<SlowMount> mounts = access.supernode(calls -> calls.call(
                        HealthChecksGrpc.getGetSlowOperationsMethod(), GetSlowOperationsRequest.getDefaultInstance()))
                .getMountsList();
        Set<Long> files = mounts.stream()
                .flatMap(mount -> mount.getOperationsList().stream())
                .map(SlowOperation::getInode)
                .filter(inode -> inode != 0)
                .collect(Collectors.toSet());
        return SlowView.of(mounts, paths.apply(files));
    }
}
