package io.dbfs.test.permissions;

import com.google.protobuf.ByteString;
import io.dbfs.files.Destination;
import io.dbfs.files.FileInfo;
import io.dbfs.files.TagChange;
import io.dbfs.files.UpdateRequest;
import io.dbfs.files.WriteRange;
import io.dbfs.services.Failures;
import io.dbfs.services.client.FileLocation;
import io.dbfs.services.client.FilesClient;
import io.dbfs.test.permissions.UserOperation.Action;
import io.dbfs.test.posix.libc.User;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * A tree that users reach through a gateway.
 *
 * @param top its path in DBFS
 */
record GatewayTree(Function<User, FilesClient> clients, String top) implements TreeAccess {
    private static final Set<Action> ACTIONS = EnumSet.range(Action.STAT, Action.SYMLINK);
    private static final ByteString DATA = ByteString.copyFrom(SystemCallTree.DATA);

    @Override
    public UserOperation onReference(UserOperation operation) {
        return operation;
    }

    @Override
    public boolean supports(UserOperation operation, Path reference) {
        Path path = reference.resolve(operation.path());
        if (!ACTIONS.contains(operation.action())) {
            return false;
        }
        // A request by inode never follows a link, and it needs a directory.
        if (operation.byInode() && (Files.isSymbolicLink(path) || !Files.isDirectory(path.resolveSibling(".")))) {
            return false;
        }
        // These calls follow "mkdir -p" and "cp" if the parent is missing or the name is a directory or a link.
        return !operation.action().creates()
                || (Files.isDirectory(path.resolveSibling("."))
                        && (Files.notExists(path, LinkOption.NOFOLLOW_LINKS)
                                || Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)));
    }

    @Override
    public String perform(UserOperation operation) {
        try {
            FilesClient client = clients.apply(operation.user());
            if (operation.action() == Action.STAT) {
                FileInfo found = client.stat(locate(operation), false);
                return TreeAccess.describe(found.getMode(), found.getUid(), found.getGid());
            }
            call(client, locate(operation), operation);
            return OK;
        } catch (StatusRuntimeException e) {
            String reason =
                    Objects.requireNonNull(Status.trailersFromThrowable(e)).get(Failures.REASON);
            return Objects.requireNonNullElse(reason, e.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void call(FilesClient client, FileLocation file, UserOperation operation) throws IOException {
        UpdateRequest.Builder update =
                UpdateRequest.newBuilder().setPath(file.path()).setParent(file.parent());
        Destination.Builder created = Destination.newBuilder()
                .setPath(file.path())
                .setParent(file.parent())
                .setNoReplace(true);
        switch (operation.action()) {
            case LIST_WITH_ATTRIBUTES -> client.listPage(file, 0);
            case READ -> client.download(file, OutputStream.nullOutputStream(), bytes -> {});
            case WRITE ->
                client.update(
                        update.setWrite(WriteRange.newBuilder().setData(DATA)).build());
            case APPEND -> client.update(update.setAppend(DATA).build());
            case TRUNCATE ->
                client.update(update.setTruncate(operation.variant() % 3).build());
            case CHMOD -> client.update(update.setMode(operation.mode()).build());
            case SET_TIMES -> client.update(update.setMtimeNanos(1).build());
            case TAG ->
                client.update(update.setTags(TagChange.newBuilder().putTags("a", DATA))
                        .build());
            case RENAME ->
                client.update(update.setRename(absolute(operation.other())).build());
            case DELETE -> client.delete(absolute(operation.path()), false);
            case CREATE ->
                client.sendPart(
                        client.beginTransfer(created.setMode(operation.mode()).build())
                                .getId(),
                        0,
                        new byte[0],
                        true);
            case MKDIR -> client.makeDirectory(file, operation.mode());
            case SYMLINK -> client.makeLink(created.build(), ByteString.copyFromUtf8(operation.linkTarget()));
            default -> throw new IllegalArgumentException(operation.toString());
        }
    }

    /** Root looks the parent up, so the user gets inodes that it could only have guessed. */
    private FileLocation locate(UserOperation operation) {
        String path = operation.path();
        if (!operation.byInode()) {
            return new FileLocation(absolute(path), 0);
        }
        int nameStart = path.lastIndexOf('/') + 1;
        long parent = clients.apply(User.ROOT)
                .stat(absolute(path.substring(0, nameStart)), true)
                .getInode();
        return new FileLocation(ByteString.copyFromUtf8(path.substring(nameStart)), parent);
    }

    private ByteString absolute(String path) {
        return ByteString.copyFromUtf8(top + "/" + path);
    }
}
