package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.files.ChangeType;
import io.dbfs.files.FileChange;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.WatchRequest;
import io.dbfs.services.client.FilesClient;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class WatchingClientTest extends GatewaySystem {
    private static final int DIRECTORIES = 20;

    private final List<String> made = new ArrayList<>();
    private final List<String> told = new ArrayList<>();

    @Test
    void watchingGoesOnAtAnotherGatewayWhereItWas() throws IOException {
        Gateway first = gateway;
        gateway = newGateway();
        FilesGrpc.FilesBlockingStub alice = as(ALICE);
        try (FilesClient files = client(first, gateway)) {
            files.watch(WatchRequest.newBuilder().setPath(bytes("/")).build(), reply -> {
                reply.getChangesList().stream()
                        .filter(change -> change.getType() == ChangeType.CREATED)
                        .map(FileChange::getPath)
                        .forEach(path -> told.add(path.toStringUtf8()));
                if (told.size() == made.size() && made.size() < DIRECTORIES) {
                    boolean isHalf = made.size() == DIRECTORIES / 2;
                    make(alice);
                    if (isHalf) {
                        first.close();
                    }
                    make(alice);
                }
                return told.size() < DIRECTORIES;
            });
        }
        assertEquals(made, told);
    }

    private void make(FilesGrpc.FilesBlockingStub user) {
        String path = "/" + made.size();
        user.makeDirectory(directory(path));
        made.add(path);
    }

    @Test
    void closingTheClientEndsWatching() throws IOException {
        FilesClient files = client(gateway, newGateway());

        StatusRuntimeException ended = assertThrows(
                StatusRuntimeException.class,
                () -> files.watch(WatchRequest.newBuilder().setPath(bytes("/")).build(), reply -> {
                    files.close();
                    return true;
                }));

        assertEquals(Status.Code.CANCELLED, ended.getStatus().getCode());
    }

    private static FilesClient client(Gateway first, Gateway second) {
        return new FilesClient(
                List.of("127.0.0.1:" + first.port(), "127.0.0.1:" + second.port()),
                ALICE,
                Duration.ofSeconds(DEADLINE_SECONDS));
    }
}
