package io.dbfs.services.watch;

import com.google.common.collect.AbstractIterator;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.proto.ChangeLogGrpc;
import io.dbfs.proto.ChangePosition;
import io.dbfs.proto.DescribeLogRequest;
import io.dbfs.proto.FollowReply;
import io.dbfs.proto.FollowRequest;
import io.dbfs.proto.GetPlacesReply;
import io.dbfs.proto.GetPlacesRequest;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.OwnedPosition;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.GroupLogs;
import io.dbfs.rpc.leader.LogFollower;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The queries that watches make to the supernode in addition to following its log. Thread-safe; all methods block. */
final class NamespaceLog {
    private static final long REPLY_TIMEOUT_SECONDS = 30;

    private final GroupLogs logs;
    private final GroupCalls leader;

    NamespaceLog(GroupLogs logs, GroupCalls leader) {
        this.logs = logs;
        this.leader = leader;
    }

    /** Returns the index of the last committed change, or that of {@code since} if none follows it. */
    long lastChange(ChangePosition since) {
        DescribeLogRequest request =
                DescribeLogRequest.newBuilder().setSince(since).build();
        return leader.call(ChangeLogGrpc.getDescribeLogMethod(), request).getLastChange();
    }

    /** Reads the log after a position until {@code reader} returns false. */
    void read(ChangePosition after, Predicate<FollowReply> reader) {
        // Holds at most one reply and one failure, because the next reply is requested explicitly.
        BlockingQueue<Supplier<FollowReply>> replies = new LinkedBlockingQueue<>();
        LogFollower.Consumer consumer = new LogFollower.Consumer() {
            @Override
            public void onReply(FollowReply reply) {
                replies.add(() -> reply);
            }

            @Override
            public void onEnd(FsException reason) {
                replies.add(() -> {
                    throw reason;
                });
            }
        };
        FollowRequest start = FollowRequest.newBuilder().setAfter(after).build();
        try (LogFollower follower = logs.follow(GroupLogs.NAMES, start, consumer)) {
            follower.start();
            while (reader.test(next(replies))) {
                follower.proceed();
            }
        }
    }

    private static FollowReply next(BlockingQueue<Supplier<FollowReply>> replies) {
        try {
            Supplier<FollowReply> reply = replies.poll(REPLY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (reply == null) {
                throw new FsException(Errno.ETIMEDOUT, "no supernode serves the change log");
            }
            return reply.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FsException(Errno.ENOTCONN, "this gateway is stopping; try another one", e);
        }
    }

    /** Returns all current names of a file, in pages that the iterator fetches on demand. */
    Iterator<List<NameInDirectory>> links(InodeId file) {
        return new AbstractIterator<>() {
            private @Nullable OwnedPosition after =
                    OwnedPosition.newBuilder().setInode(file.value()).build();

            @Override
            protected @Nullable List<NameInDirectory> computeNext() {
                if (after == null) {
                    return endOfData();
                }
                GetPlacesReply.Links page = linksAfter(after);
                after = page.hasNext() ? page.getNext() : null;
                return page.getNamesList().stream()
                        .map(link -> NameInDirectory.of(link.getDirectory(), link.getName()))
                        .toList();
            }
        };
    }

    private GetPlacesReply.Links linksAfter(OwnedPosition after) {
        GetPlacesRequest request =
                GetPlacesRequest.newBuilder().setLinksAfter(after).build();
        GetPlacesReply reply = leader.call(NamesGrpc.getGetPlacesMethod(), request);
        if (!reply.hasLinks()) {
            throw WatchGap.because(
                    "a file with hard links has changed, and the supernode must be upgraded to list them");
        }
        return reply.getLinks();
    }
}
