package io.dbfs.console;

import com.google.protobuf.ByteString;
import io.dbfs.admin.json.JsonText;
import io.dbfs.files.ExistingTarget;
import io.dbfs.files.RestoreRequest;
import io.dbfs.services.client.FilesClient;

/** Translates the arguments of the action {@code restore} into a request for a gateway. */
final class RestoreArguments {
    private RestoreArguments() {}

    static RestoreRequest request(FilesClient client, PageArguments arguments) {
        ExistingTarget existing = existing(arguments.find("existing").orElse("refuse"));
        ByteString path = FileQueries.path(arguments);
        SnapshotPath source = SnapshotPath.find(client, path)
                .filter(found -> !found.name().isEmpty())
                .orElseThrow(() -> new ConsoleRefusal(
                        Refused.BAD_REQUEST,
                        "path: " + JsonText.path(path)
                                + " (expected: a path in a snapshot, such as /projects/.snapshots/NAME/a)"));
        if (!source.hadSamePath(client)) {
            throw new ConsoleRefusal(
                    Refused.CONFLICT,
                    JsonText.path(EncodedPath.decode(source.directory()))
                            + " had another path in this snapshot; open the snapshot in a parent directory, and restore from the earlier path");
        }
        return RestoreRequest.newBuilder()
                .setSnapshot(source.reference())
                .setPath(source.livePath())
                .setTarget(EncodedPath.decode(arguments.find("to").orElse("")))
                .setExisting(existing)
                .build();
    }

    private static ExistingTarget existing(String text) {
        return switch (text) {
            case "refuse" -> ExistingTarget.EXISTING_TARGET_REFUSE;
            case "replace" -> ExistingTarget.EXISTING_TARGET_REPLACE;
            case "complete" -> ExistingTarget.EXISTING_TARGET_COMPLETE;
            default ->
                throw new ConsoleRefusal(
                        Refused.BAD_REQUEST, "existing: " + text + " (expected: refuse, replace or complete)");
        };
    }
}
