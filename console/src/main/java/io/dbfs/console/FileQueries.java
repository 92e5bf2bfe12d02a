package io.dbfs.console;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.dbfs.admin.json.JsonText;
import io.dbfs.admin.json.ListedChange;
import io.dbfs.admin.json.ListedFile;
import io.dbfs.admin.json.ListedTransfer;
import io.dbfs.files.FileInfo;
import io.dbfs.files.SearchRequest;
import io.dbfs.files.SearchedTag;
import io.dbfs.files.WatchRequest;
import io.dbfs.services.client.FilesClient;
import io.grpc.Context;
import io.grpc.Context.CancellableContext;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Answers the file browser's queries, which correspond to {@code dbfs ls}, {@code stat}, {@code find} and
 * {@code watch}. Thread-safe.
 */
final class FileQueries {
    private static final int ENTRIES_MAX = 20_000;
    private static final int FOUND_MAX = 200;
    private static final int CHANGES_MAX = 1_000;
    private static final int LISTING_BYTES_MAX = 7 << 20;
    private static final int RESULT_BYTES_MAX = 1 << 20;
    private static final long SINCE_SECONDS_MAX = Duration.ofDays(7).toSeconds();

    private final InstantSource clock;
    private final Supplier<OwnerNames> owners;
    private final SnapshotQueries snapshots;

    /** @param clock approximates the servers' time */
    FileQueries(InstantSource clock, Supplier<OwnerNames> owners, SnapshotQueries snapshots) {
        this.snapshots = snapshots;
        this.owners = owners;
        this.clock = clock;
    }

    String read(FilesClient client, PageQuery query) {
        PageArguments arguments = query.arguments();
        return switch (query.page()) {
            case FILES -> list(client, path(arguments));
            case FILE -> file(client, path(arguments));
            case FILE_SNAPSHOTS -> snapshots.containing(client, path(arguments));
            case VERSIONS -> SnapshotQueries.versions(client, path(arguments), owners.get());
            case SEARCH -> search(client, arguments);
            case CHANGES -> changes(client, arguments);
            case TRANSFERS -> transfers(client);
            default ->
                throw new ConsoleRefusal(
                        Refused.FORBIDDEN, query.page().text() + " is available to administrators only");
        };
    }

    /** Returns the path argument, which most file queries and actions have. */
    static ByteString path(PageArguments arguments) {
        return EncodedPath.decode(arguments.text("path"));
    }

    private String file(FilesClient client, ByteString path) {
        JsonObject file = describe(client.stat(path, /* follows= */ false), owners.get());
        file.add("snapshot", SnapshotPath.describe(client, path));
        return file.toString();
    }

    static JsonObject describe(FileInfo file, OwnerNames names) {
        JsonObject described = JsonText.tree(ListedFile.of(file)).getAsJsonObject();
        described.addProperty("encoded_path", EncodedPath.encode(file.getPath()));
        described.addProperty("owner", names.users().get(Integer.toUnsignedLong(file.getUid())));
        described.addProperty("group", names.groups().get(Integer.toUnsignedLong(file.getGid())));
        return described;
    }

    private String list(FilesClient client, ByteString path) {
        OwnerNames names = owners.get();
        JsonRows entries = new JsonRows(ENTRIES_MAX, LISTING_BYTES_MAX);
        CancellableContext call = Context.current().withCancellation();
        boolean isCut = false;
        try {
            call.run(() -> client.list(
                    path,
                    /* recursive= */ false,
                    entry -> {
                        if (!entries.isFull()) {
                            entries.add(describe(entry, names));
                        } else {
                            call.cancel(null);
                        }
                    }));
        } catch (StatusRuntimeException e) {
            if (!call.isCancelled()) {
                throw e;
            }
        } finally {
            isCut = call.isCancelled();
            call.cancel(null);
        }
        JsonObject others = new JsonObject();
        others.addProperty("more", isCut);
        others.add("snapshot", SnapshotPath.describe(client, path));
        return entries.toJson("entries", others);
    }

    private static String page(String name, JsonRows rows, boolean isCut) {
        JsonObject others = new JsonObject();
        others.addProperty("more", isCut);
        return rows.toJson(name, others);
    }

    private String search(FilesClient client, PageArguments arguments) {
        OwnerNames names = owners.get();
        SearchRequest.Builder request = SearchRequest.newBuilder()
                .setBelow(path(arguments))
                .setText(ByteString.copyFromUtf8(arguments.find("text").orElse("")))
                .setLimit(FOUND_MAX + 1);
        arguments.find("tag").ifPresent(tag -> {
            SearchedTag.Builder searched = SearchedTag.newBuilder().setKey(tag);
            arguments.find("value").ifPresent(value -> searched.setValue(ByteString.copyFromUtf8(value)));
            request.addTags(searched);
        });
        JsonRows found = new JsonRows(FOUND_MAX, RESULT_BYTES_MAX);
        AtomicBoolean isCut = new AtomicBoolean();
        client.search(request.build(), file -> {
            if (found.isFull()) {
                isCut.set(true);
                return false;
            }
            found.add(describe(file, names));
            return true;
        });
        return page("found", found, isCut.get());
    }

    private static String transfers(FilesClient client) {
        JsonRows transfers = new JsonRows(Integer.MAX_VALUE, RESULT_BYTES_MAX);
        client.transfers(transfer -> {
            transfers.add(JsonText.tree(ListedTransfer.of(transfer)));
            return !transfers.isFull();
        });
        return transfers.toJsonArray();
    }

    /** Returns the changes since a cursor or in the last seconds, with a cursor for the next page. */
    private String changes(FilesClient client, PageArguments arguments) {
        WatchRequest.Builder request = WatchRequest.newBuilder().setPath(path(arguments));
        if (arguments.find("cursor").isPresent()) {
            request.setCursor(arguments.text("cursor"));
        } else {
            long seconds = arguments.number("seconds", 0, SINCE_SECONDS_MAX);
            request.setSinceNanos(TimeUnit.MILLISECONDS.toNanos(clock.millis()) - TimeUnit.SECONDS.toNanos(seconds));
        }
        JsonRows changes = new JsonRows(CHANGES_MAX, RESULT_BYTES_MAX);
        JsonObject page = new JsonObject();
        page.addProperty("more", false);
        client.watch(request.build(), reply -> {
            reply.getChangesList().forEach(change -> changes.add(JsonText.tree(ListedChange.of(change, null))));
            page.addProperty("cursor", reply.getCursor());
            page.addProperty("more", !reply.getCurrent());
            return !reply.getCurrent() && !changes.isFull();
        });
        return changes.toJson("changes", page);
    }
}
