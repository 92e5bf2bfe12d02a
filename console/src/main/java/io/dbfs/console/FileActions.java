package io.dbfs.console;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.dbfs.files.Destination;
import io.dbfs.files.TagChange;
import io.dbfs.files.UpdateRequest;
import io.dbfs.services.client.FilesClient;
import java.util.concurrent.TimeUnit;

/**
 * Executes the file browser's actions, which correspond to {@code dbfs put}, {@code rm}, {@code update} and
 * {@code tag}.
 */
final class FileActions {
    private static final long MILLIS_MAX = TimeUnit.DAYS.toMillis(100_000);

    private FileActions() {}

    /** Returns a JSON object. */
    static String execute(FilesClient client, PageAction pageAction) {
        PageArguments arguments = pageAction.arguments();
        JsonObject done = new JsonObject();
        switch (pageAction.action()) {
            case "make_directory" ->
                done.addProperty(
                        "inode",
                        client.makeDirectory(FileQueries.path(arguments)).getInode());
            case "delete" ->
                done.addProperty("deleted", client.delete(FileQueries.path(arguments), arguments.isTrue("recursive")));
            case "rename" ->
                done.addProperty(
                        "inode",
                        client.update(update(arguments)
                                        .setRename(EncodedPath.decode(arguments.text("to")))
                                        .build())
                                .getInode());
            case "tag" ->
                done.addProperty(
                        "inode",
                        client.update(update(arguments)
                                        .setTags(TagChange.newBuilder()
                                                .putTags(
                                                        arguments.text("name"),
                                                        ByteString.copyFromUtf8(arguments.text("value"))))
                                        .build())
                                .getInode());
            case "upload" ->
                done.addProperty(
                        "transfer", client.beginTransfer(destination(arguments)).getId());
            case "cancel" -> client.cancelTransfer(arguments.text("transfer"));
            default ->
                throw new ConsoleRefusal(
                        Refused.BAD_REQUEST,
                        "action: " + pageAction.action()
                                + " (expected: make_directory, delete, rename, tag, upload, cancel, restore or cancel_restore)");
        }
        return done.toString();
    }

    private static UpdateRequest.Builder update(PageArguments arguments) {
        return UpdateRequest.newBuilder().setPath(FileQueries.path(arguments));
    }

    private static Destination destination(PageArguments arguments) {
        return Destination.newBuilder()
                .setPath(FileQueries.path(arguments))
                .setNoReplace(!arguments.isTrue("replace"))
                .setSize(arguments.number("size", 0, Long.MAX_VALUE))
                .setMtimeNanos(TimeUnit.MILLISECONDS.toNanos(arguments.number("modified_millis", 0, MILLIS_MAX)))
                .build();
    }
}
