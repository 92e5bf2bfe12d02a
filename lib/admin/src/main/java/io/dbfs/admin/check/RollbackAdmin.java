package io.dbfs.admin.check;

import io.dbfs.admin.connection.Polling;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.admin.tree.SystemTree;
import io.dbfs.common.Progress;
import io.dbfs.proto.AcceptRollbackRequest;
import io.dbfs.proto.CheckFilesReply;
import io.dbfs.proto.CheckFilesRequest;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.ContentsChecksGrpc;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.ListLostRequest;
import io.dbfs.proto.NamespaceChecksGrpc;
import io.dbfs.proto.RollbackStatus;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the files that a restore, a promotion or another rollback has affected, and accepts the loss. Paths are {@link ByteText}. */
public record RollbackAdmin(SystemAccess access) {
    private static final ListLostRequest FIRST_CHUNK =
            ListLostRequest.newBuilder().setLimit(1).build();

    /** Waits until the nodes have reported the chunks that they lack after a rollback, and returns false after the timeout. */
    public boolean awaitAudits() {
        List<ClusterStatus> homes = homes(access.statusFromLeader());
        return Polling.await(() -> homes.stream().noneMatch(home -> ofHome(home).getAuditing()), access.timeout());
    }

    /** Reports every name of the files that have no contents and may have lost them in a rollback or a failover. */
    public void findEmptied(Consumer<String> found, Progress progress) {
        find(Set.of(), found, progress);
    }

    /** Returns the periods whose changes a cluster's failovers may have lost. */
    static Stream<RollbackStatus> failovers(ClusterStatus home) {
        return home.getPair().getGapsList().stream()
                .map(gap -> RollbackStatus.newBuilder()
                        .setLostFromNanos(gap.getFromNanos())
                        .setLostUntilNanos(gap.getToNanos() + 1)
                        .build());
    }

    /** As {@link #findEmptied}, and also reports the files of which any data is unreadable. */
    public void findAffected(Consumer<String> found, Progress progress) {
        Set<Long> damaged = new HashSet<>();
        for (ClusterStatus home : homes(access.statusFromLeader())) {
            try (Progress.Step step = progress.start("files", home.getFigures().getFiles())) {
                CheckFilesReply page = CheckFilesReply.getDefaultInstance();
                do {
                    page = access.contents(
                            home.getClusterId(),
                            ContentsChecksGrpc.getCheckFilesMethod(),
                            CheckFilesRequest.newBuilder()
                                    .setFrom(page.getNext())
                                    .build());
                    page.getFaultsList().forEach(fault -> damaged.add(fault.getInode()));
                    step.add(page.getFilesCount());
                } while (page.hasNext());
            }
        }
        find(damaged, found, progress);
    }

    LostPeriods lostPeriods(GetStatusReply status) {
        return new LostPeriods(homes(status).stream()
                .collect(Collectors.toMap(
                        ClusterStatus::getClusterId,
                        home -> Stream.concat(Stream.of(status.getRollback(), ofHome(home)), failovers(home))
                                .filter(RollbackAdmin::isOpen)
                                .toList())));
    }

    private void find(Set<Long> damaged, Consumer<String> found, Progress progress) {
        GetStatusReply status = access.statusFromLeader();
        LostPeriods periods = lostPeriods(status);
        if (damaged.isEmpty() && periods.isEmpty()) {
            return;
        }
        try (Progress.Step step = progress.start("names", status.getInodes())) {
            new AffectedFiles(new SystemTree(access), periods, damaged, found, step).run(SystemTree.find(access, "/"));
        }
    }

    /** Returns an action that accepts the rollback for each part of the system that has one, such as "cluster main". */
    public Map<String, Runnable> unaccepted() {
        GetStatusReply status = access.statusFromLeader();
        AcceptRollbackRequest accept = AcceptRollbackRequest.getDefaultInstance();
        Map<String, Runnable> parts = new LinkedHashMap<>();
        if (isOpen(status.getRollback())) {
            parts.put("supernode", () -> access.supernode(NamespaceChecksGrpc.getAcceptRollbackMethod(), accept));
        }
        for (ClusterStatus cluster : status.getClustersList()) {
            RollbackStatus rollback = cluster.getLeader().isEmpty()
                    ? cluster.getFigures().getRollback()
                    : access.cluster(cluster, ContentsGrpc.getListLostMethod(), FIRST_CHUNK)
                            .getRollback();
            if (isOpen(rollback)) {
                parts.put(
                        "cluster " + cluster.getName(),
                        () -> access.cluster(cluster, ContentsChecksGrpc.getAcceptRollbackMethod(), accept));
            }
        }
        return parts;
    }

    private static boolean isOpen(RollbackStatus rollback) {
        return rollback.getSuspected() || rollback.getLostUntilNanos() != 0;
    }

    /** Asks the cluster itself, because its figures in the status are up to a second old. */
    private RollbackStatus ofHome(ClusterStatus home) {
        return access.contents(home.getClusterId(), ContentsGrpc.getListLostMethod(), FIRST_CHUNK)
                .getRollback();
    }

    private static List<ClusterStatus> homes(GetStatusReply status) {
        return status.getClustersList().stream()
                .filter(cluster -> !cluster.getPair().getMirror())
                .toList();
    }
}
