package io.dbfs.console;

import com.google.common.base.Splitter;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.dbfs.admin.json.JsonText;
import io.dbfs.common.fs.SnapshotNames;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileType;
import io.dbfs.services.client.FilesClient;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A path of the form {@code DIRECTORY/.snapshots/NAME/BELOW}. All parts are percent-encoded.
 *
 * @param directory the live directory; empty for the root
 * @param name empty if the path ends at {@code .snapshots}
 * @param below empty, or a path that begins with a slash
 */
record SnapshotPath(String directory, String name, String below) {
    private static final String LISTING = "/" + SnapshotNames.DIRECTORY;

    /** Returns empty for a live path, including one through a real directory that is named {@code .snapshots}. */
    static Optional<SnapshotPath> find(FilesClient client, ByteString path) {
        List<String> names = Splitter.on('/').omitEmptyStrings().splitToList(EncodedPath.encode(path));
        for (int at = 0; at < names.size(); at++) {
            if (names.get(at).equals(SnapshotNames.DIRECTORY) && hasSnapshots(client, join(names.subList(0, at)))) {
                return Optional.of(new SnapshotPath(
                        join(names.subList(0, at)),
                        at + 1 < names.size() ? names.get(at + 1) : "",
                        join(names.subList(Math.min(at + 2, names.size()), names.size()))));
            }
        }
        return Optional.empty();
    }

    private static String join(List<String> names) {
        return names.stream().map(name -> "/" + name).collect(Collectors.joining());
    }

    /** Whether a directory is in a snapshot, and has no real entry that hides its list of snapshots. */
    static boolean hasSnapshots(FilesClient client, String directory) {
        // A real directory has at least two links.
        return statIfExists(client, listingOf(directory))
                .filter(listing -> listing.getType() == FileType.DIRECTORY && listing.getLinks() == 1)
                .isPresent();
    }

    static ByteString listingOf(String directory) {
        return EncodedPath.decode(directory + LISTING);
    }

    private static Optional<FileInfo> statIfExists(FilesClient client, ByteString path) {
        try {
            return Optional.of(client.stat(path, /* follows= */ false));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Returns the JSON field {@code snapshot} of a file or listing. */
    static JsonElement describe(FilesClient client, ByteString path) {
        return find(client, path).map(SnapshotPath::toJson).orElse(JsonNull.INSTANCE);
    }

    private JsonElement toJson() {
        JsonObject json = new JsonObject();
        json.addProperty("name", name.isEmpty() ? null : reference());
        json.addProperty("encoded_directory", directory.isEmpty() ? "/" : directory);
        json.addProperty("live_path", JsonText.path(livePath()));
        json.addProperty("encoded_live_path", EncodedPath.encode(livePath()));
        return json;
    }

    /** Returns the name of the snapshot, or the time that selects it. */
    String reference() {
        return EncodedPath.decode(name).toStringUtf8();
    }

    /** Returns the same path outside the snapshot. */
    ByteString livePath() {
        String path = directory + below;
        return EncodedPath.decode(path.isEmpty() ? "/" : path);
    }

    /**
     * Whether the directory had its current path in the snapshot. {@code .snapshots} follows a directory through renames. Inode
     * numbers differ between the two views, so the times are compared.
     */
    boolean hadSamePath(FilesClient client) {
        FileInfo entered = client.stat(EncodedPath.decode(directory + LISTING + "/" + name), /* follows= */ false);
        return statIfExists(client, EncodedPath.decode(LISTING + "/" + name + directory))
                .filter(then -> then.getCtimeNanos() == entered.getCtimeNanos()
                        && then.getMtimeNanos() == entered.getMtimeNanos())
                .isPresent();
    }
}
