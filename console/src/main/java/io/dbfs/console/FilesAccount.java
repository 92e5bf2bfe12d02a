package io.dbfs.console;

import com.google.protobuf.ByteString;
import io.dbfs.admin.json.JsonText;
import io.dbfs.common.InodeId;
import io.dbfs.files.ExistingTarget;
import io.dbfs.files.FileInfo;
import io.dbfs.files.RestoreRequest;
import io.dbfs.proto.Snapshot;
import io.dbfs.services.client.ClientAccess;
import io.dbfs.services.client.FilesClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A user of the file services at the console: gateways check each call. Thread-safe. */
final class FilesAccount implements ConsoleAccount {
    /** A restore that ends within this time reports its result in the reply to the action. */
    private static final Duration RESTORE_WAIT = Duration.ofSeconds(2);

    private static final ByteString ROOT = ByteString.copyFromUtf8("/");

    private final String name;
    private final ClientAccess access;
    private final Supplier<List<String>> gateways;
    private final Duration timeout;
    private final FileQueries pages;
    private final Restores restores = new Restores(RESTORE_WAIT);
    private @Nullable FilesClient client;

    /**
     * @param gateways finds "host:port" of the current gateways
     * @param snapshots lists all snapshots of the system
     * @param timeout how long to wait for a gateway
     */
    FilesAccount(
            String name,
            ClientAccess access,
            Supplier<List<String>> gateways,
            Supplier<OwnerNames> owners,
            Supplier<List<Snapshot>> snapshots,
            Duration timeout) {
        pages = new FileQueries(InstantSource.system(), owners, new SnapshotQueries(snapshots));
        this.name = name;
        this.access = access;
        this.gateways = gateways;
        this.timeout = timeout;
    }

    /** Connects with the first call: there may be no gateway yet. */
    private synchronized FilesClient client() {
        if (client == null) {
            List<String> found = gateways.get();
            if (found.isEmpty()) {
                throw new ConsoleRefusal(Refused.UNAVAILABLE, "files cannot be accessed because no gateway is running");
            }
            client = new FilesClient(found, access, timeout);
        }
        return client;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean isRevoked() {
        try {
            check();
            return false;
        } catch (ConsoleRefusal refusal) {
            return refusal.status() == Refused.FORBIDDEN;
        }
    }

    @Override
    public boolean administers() {
        return false;
    }

    /** @throws ConsoleRefusal if gateways do not accept this user */
    void check() {
        FileInfo _ = Refused.from(() -> client().stat(ROOT, /* follows= */ true));
    }

    @Override
    public String read(PageQuery query) {
        return query.page() == ConsolePage.RESTORES ? restores.list() : Refused.from(() -> pages.read(client(), query));
    }

    @Override
    public String execute(PageAction pageAction) {
        if (pageAction.page() != ConsolePage.FILES) {
            throw new ConsoleRefusal(
                    Refused.FORBIDDEN, pageAction.page().text() + " is available to administrators only");
        }
        return Refused.from(() -> switch (pageAction.action()) {
            case "restore" -> restore(client(), pageAction.arguments());
            case "cancel_restore" -> restores.cancel(pageAction.arguments().text("id"));
            default -> FileActions.execute(client(), pageAction);
        });
    }

    private String restore(FilesClient files, PageArguments arguments) {
        RestoreRequest request = RestoreArguments.request(files, arguments);
        return restores.start(progress -> files.restore(request, progress));
    }

    @Override
    public FilePart readFile(String path, long offset, int length) {
        ByteString file = EncodedPath.decode(path);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(length);
        FileInfo info = Refused.from(() -> {
            try {
                FileInfo found = client().read(file, offset, length, bytes);
                return found.getInode() == 0 ? client().stat(file, /* follows= */ true) : found;
            } catch (IOException e) {
                throw new IllegalStateException("cannot write to the memory buffer", e);
            }
        });
        // The marker of the numbers in snapshots changes when the upgrade to release 0.4 is finalized.
        long inode = info.getInode() % InodeId.FIRST_IN_SNAPSHOTS;
        return new FilePart(
                bytes.toByteArray(), inode + "-" + info.getSize() + "-" + info.getMtimeNanos(), info.getSize());
    }

    @Override
    public void writeFile(String transfer, long offset, byte[] bytes, boolean last) {
        boolean _ = Refused.from(() -> {
            try {
                client().sendPart(transfer, offset, bytes, last);
                return true;
            } catch (IOException e) {
                throw new ConsoleRefusal(Refused.CONFLICT, String.valueOf(e.getMessage()));
            }
        });
    }

    @Override
    public synchronized void close() {
        restores.close();
        if (client != null) {
            client.close();
        }
    }

    /** Translates the arguments of the action {@code restore} into a request for a gateway. */
    private static final class RestoreArguments {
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
}
