package io.dbfs.console;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Lists;
import com.google.gson.JsonArray;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.dbfs.admin.json.JsonText;
import io.dbfs.files.FileVersion;
import io.dbfs.files.SnapshotReference;
import io.dbfs.proto.Snapshot;
import io.dbfs.services.client.FilesClient;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The file browser's queries about snapshots. Thread-safe.
 *
 * @param all lists the system's snapshots, oldest first, without regard to the user's permissions
 */
record SnapshotQueries(Supplier<List<Snapshot>> all) {
    private static final int VERSIONS_MAX = 1_000;
    private static final int VERSIONS_BYTES_MAX = 1 << 20;

    /** Lists the snapshots that contain a directory, newest first. The gateway decides which the user sees, but does not report their times. */
    String containing(FilesClient client, ByteString path) {
        String directory = CharMatcher.is('/').trimTrailingFrom(EncodedPath.encode(path));
        Set<String> visible = new HashSet<>();
        if (SnapshotPath.hasSnapshots(client, directory)) {
            client.list(
                    SnapshotPath.listingOf(directory),
                    /* recursive= */ false,
                    entry -> {
                        String entered = entry.getPath().toStringUtf8();
                        visible.add(entered.substring(entered.lastIndexOf('/') + 1));
                    });
        }
        JsonArray snapshots = new JsonArray();
        for (Snapshot snapshot : Lists.reverse(visible.isEmpty() ? List.<Snapshot>of() : all.get())) {
            if (visible.contains(snapshot.getName())) {
                snapshots.add(describe(snapshot.getName(), snapshot.getTimeNanos()));
            }
        }
        JsonObject page = new JsonObject();
        page.add("snapshots", snapshots);
        return page.toString();
    }

    /** Lists the distinct versions of a file, newest first. */
    static String versions(FilesClient client, ByteString path, OwnerNames owners) {
        Iterator<FileVersion> versions = Lists.reverse(client.versions(path)).iterator();
        JsonRows rows = new JsonRows(VERSIONS_MAX, VERSIONS_BYTES_MAX);
        while (versions.hasNext() && !rows.isFull()) {
            rows.add(describe(versions.next(), owners));
        }
        JsonObject others = new JsonObject();
        others.addProperty("more", versions.hasNext());
        return rows.toJson("versions", others);
    }

    private static JsonObject describe(FileVersion version, OwnerNames owners) {
        JsonObject json = new JsonObject();
        SnapshotReference first = version.getSnapshot();
        json.add(
                "first_snapshot",
                version.hasSnapshot() ? describe(first.getName(), first.getTimeNanos()) : JsonNull.INSTANCE);
        json.addProperty("snapshot_count", version.getSnapshotCount());
        json.addProperty("current", version.getCurrent());
        json.add("file", FileQueries.describe(version.getInfo(), owners));
        return json;
    }

    private static JsonObject describe(String name, long timeNanos) {
        JsonObject json = new JsonObject();
        json.addProperty("name", name);
        json.addProperty("time", JsonText.time(timeNanos));
        return json;
    }
}
