package io.dbfs.cli.server;

import io.dbfs.admin.node.ClusterNode;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.RunDirectory;
import io.dbfs.host.CommandError;
import io.dbfs.proto.Health;
import io.dbfs.proto.NodeRecord;
import io.dbfs.rpc.HostPort;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;

/** Tells the administrator what to do after the removal of a node has begun. */
final class NodeRemovalText {
    private NodeRemovalText() {}

    /**
     * Returns the end of the line that reports the removal.
     *
     * @param ofProcess all nodes of the node's process
     * @param daemons the daemons that this user runs on this host
     */
    static String nextStep(ClusterNode node, List<ClusterNode> ofProcess, List<Run> daemons) {
        NodeRecord record = node.listed().getRecord();
        return daemons.stream()
                .filter(daemon -> runs(daemon, record))
                .findFirst()
                .map(daemon -> forLocalSystem(daemon, record))
                .orElseGet(() -> forStorageProcess(node, ofProcess));
    }

    /** Returns this user's daemons. They only affect the advice, so a failure to list them does not prevent a removal. */
    static List<Run> localDaemons(PrintWriter warnings) {
        try {
            return RunDirectory.ofThisUser().all();
        } catch (IOException e) {
            warnings.println("warning: cannot list the running mounts: "
                    + CommandError.about(e).line());
            return List.of();
        }
    }

    private static boolean runs(Run daemon, NodeRecord node) {
        return daemon.kind().equals(Run.UP)
                && node.getDisk().getPath().startsWith(daemon.data() + "/")
                && HostPort.parse(node.getAddress())
                        .host()
                        .equals(HostPort.parse(daemon.supernodes().getFirst()).host());
    }

    /** In an encrypted system, the node's directory is further down, and cannot be reached while the system is stopped. */
    private static String forLocalSystem(Run daemon, NodeRecord node) {
        String path = node.getDisk().getPath();
        return path.equals(daemon.data() + "/" + node.getName())
                ? "; to add it again when it no longer appears in dbfs node list, run dbfs down, move " + path
                        + " away, and run dbfs up"
                : "";
    }

    private static String forStorageProcess(ClusterNode node, List<ClusterNode> ofProcess) {
        boolean isReachable =
                ofProcess.stream().anyMatch(other -> other.listed().getHealth() == Health.HEALTHY);
        List<String> others = ofProcess.stream()
                .map(ClusterNode::name)
                .filter(name -> !name.equals(node.name()))
                .toList();
        if (!isReachable && !others.isEmpty()) {
            return "; its process is unreachable; if the host is lost, also remove: " + String.join(", ", others);
        }
        if (node.listed().getRecord().getDisk().getChunksOnly()) {
            return (isReachable ? "; next, run on its host" : "; if its host returns, run there")
                    + ": dbfs node detach " + node.name();
        }
        if (!others.isEmpty()) {
            return "; its process must keep running, because it serves other disks";
        }
        return isReachable
                ? ": stop it when it no longer appears in dbfs node list"
                : "; the removal is complete when it no longer appears in dbfs node list";
    }
}
