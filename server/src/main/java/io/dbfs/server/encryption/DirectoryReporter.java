package io.dbfs.server.encryption;

import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.host.CommandError;
import io.dbfs.proto.EncryptionGrpc;
import io.dbfs.proto.ReportDirectoryReply;
import io.dbfs.proto.ReportDirectoryRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports a data directory to the supernode every few seconds, and applies the replies. */
final class DirectoryReporter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryReporter.class);
    private static final long PERIOD_SECONDS = 3;

    /** A rotation takes three reports, which are sent without a pause. */
    private static final int ROUNDS_MAX = 4;

    /** An unchanged directory of an unencrypted system skips this many periods. Commands wait 30 s for a report. */
    private static final int IDLE_PERIODS = 3;
    /** Fewer consecutive failures are normal during an election or a restart. */
    private static final int FAILURES_TOLERATED = 4;

    private final List<String> members;
    private final ServerStorage storage;
    private final SupernodeLink supernode;
    private final Restart restart;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("encryption"));

    /** The last report of each member, while the system is unencrypted. Only the timer uses this and the counters. */
    private final Map<String, ReportDirectoryRequest> idleReports = new HashMap<>();

    private long periods;
    private int failures;

    /** Stops the server, encrypts its directory and starts it again. */
    @FunctionalInterface
    interface Restart {
        void withEncryption(byte[] wrappingKey);
    }

    /** @param members the servers that use the directory */
    DirectoryReporter(List<String> members, ServerStorage storage, SupernodeLink supernode, Restart restart) {
        this.members = members;
        this.storage = storage;
        this.supernode = supernode;
        this.restart = restart;
    }

    void start() {
        ScheduledFuture<?> _ = timer.scheduleWithFixedDelay(this::reportQuietly, 0, PERIOD_SECONDS, TimeUnit.SECONDS);
    }

    private void reportQuietly() {
        if (periods++ % (IDLE_PERIODS + 1) == 0) {
            idleReports.clear();
        }
        try {
            for (String member : members) {
                report(member);
            }
            failures = 0;
        } catch (IOException | RuntimeException e) {
            if (++failures == FAILURES_TOLERATED + 1 && !timer.isShutdown()) {
                LOG.warn("cannot report the state of encryption to the supernode, still trying: {}", e.toString());
            }
            LOG.debug("the data directory will be reported again", e);
        }
    }

    private void report(String member) throws IOException {
        ReportDirectoryRequest sent = idleReports.get(member);
        for (int round = 0; round < ROUNDS_MAX; round++) {
            ReportDirectoryRequest report = storage.report(member);
            if (report.equals(sent)) {
                return;
            }
            sent = report;
            ReportDirectoryReply reply = supernode.call(EncryptionGrpc.getReportDirectoryMethod(), report);
            if (reply.getRecoveryKey().isEmpty() && !report.hasRecovery()) {
                idleReports.put(member, report);
            } else {
                idleReports.remove(member);
            }
            apply(reply, report.getDirectory().getProblem());
        }
    }

    private void apply(ReportDirectoryReply reply, String knownProblem) {
        try {
            storage.follow(reply);
            storage.setProblem("");
            if (reply.getConvert()) {
                restart.withEncryption(storage.wrappingKey());
            }
        } catch (IOException e) {
            String problem = CommandError.about(e).line();
            if (!problem.equals(knownProblem) && !timer.isShutdown()) {
                LOG.warn("cannot change the keys of the data directory: {}", problem);
            }
            storage.setProblem(problem);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        if (!DaemonThreads.finish(timer)) {
            LOG.warn("a report of the data directory is still running after shutdown");
        }
    }
}
