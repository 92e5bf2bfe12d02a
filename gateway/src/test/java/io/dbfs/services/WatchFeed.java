package io.dbfs.services;

import io.dbfs.files.FileChange;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.WatchReply;
import io.dbfs.files.WatchRequest;
import io.grpc.Context;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** A watch whose events are collected as text: "TYPE [OLD_PATH] PATH". */
final class WatchFeed implements AutoCloseable {
    final List<String> events = new ArrayList<>();
    private final Context.CancellableContext call = Context.current().withCancellation();
    private final Iterator<WatchReply> replies;
    private String cursor = "";

    /** @param from a cursor; empty to start now */
    WatchFeed(FilesGrpc.FilesBlockingStub user, String path, String from) {
        WatchRequest.Builder request = WatchRequest.newBuilder().setPath(GatewaySystem.bytes(path));
        Context before = call.attach();
        try {
            replies = user.watch((from.isEmpty() ? request : request.setCursor(from)).build());
        } finally {
            call.detach(before);
        }
    }

    /** Returns a cursor for the present. */
    static String now(FilesGrpc.FilesBlockingStub user) {
        try (WatchFeed feed = new WatchFeed(user, "/", "")) {
            return feed.untilCurrent().cursor();
        }
    }

    String cursor() {
        return cursor;
    }

    WatchReply next() {
        WatchReply reply = replies.next();
        cursor = reply.getCursor();
        for (FileChange change : reply.getChangesList()) {
            String old =
                    change.getOldPath().isEmpty() ? "" : change.getOldPath().toStringUtf8() + " ";
            events.add(change.getType() + " " + old + change.getPath().toStringUtf8());
        }
        return reply;
    }

    WatchFeed untilCurrent() {
        while (!next().getCurrent()) {
            // More follows.
        }
        return this;
    }

    WatchFeed until(String event) {
        while (!events.contains(event)) {
            next();
        }
        return this;
    }

    @Override
    public void close() {
        call.cancel(null);
    }
}
