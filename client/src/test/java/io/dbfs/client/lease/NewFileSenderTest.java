package io.dbfs.client.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.connection.ContentsClient;
import io.dbfs.client.model.ContentsAttributes;
import io.dbfs.client.model.ContentsCommand;
import io.dbfs.client.model.ContentsOutcome;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.client.model.StoragePolicy;
import io.dbfs.common.ClusterId;
import io.dbfs.common.InodeId;
import io.dbfs.common.TimeSource;
import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptStore;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

final class NewFileSenderTest {
    private static final ClusterId HOME = new ClusterId(1);
    private static final InodeId FIRST = new InodeId(7);
    private static final InodeId SECOND = new InodeId(8);
    private static final LeaseOptions OPTIONS =
            new LeaseOptions(Duration.ofHours(1), Duration.ofMinutes(1), TimeSource.SYSTEM);
    private static final ContentsOutcome ACCEPTING = new ContentsOutcome(
            ContentsAttributes.none(FIRST), 0, 0, false, List.of(), true, false, false, Optional.empty());

    private final Queue<Runnable> duringFailedAttempts = new ArrayDeque<>();
    private final List<InodeId> committed = new ArrayList<>();
    private final ContentsClient cluster = (ContentsClient) Proxy.newProxyInstance(
            ContentsClient.class.getClassLoader(),
            new Class<?>[] {ContentsClient.class},
            (proxy, method, arguments) -> method.getName().equals("withPolicy")
                    ? proxy
                    : initialize((ContentsCommand) arguments[0], (BooleanSupplier) arguments[1]));
    private final NewFiles files = new NewFiles(OPTIONS, KeptStore.NONE);
    private final NewFileSender sender = new NewFileSender(files, id -> cluster, OPTIONS);

    private Optional<ContentsOutcome> initialize(ContentsCommand command, BooleanSupplier isWanted) {
        while (isWanted.getAsBoolean()) {
            if (duringFailedAttempts.isEmpty()) {
                committed.addAll(command.files());
                return Optional.of(ACCEPTING);
            }
            duringFailedAttempts.remove().run();
        }
        return Optional.empty();
    }

    private void create(InodeId file) {
        ContentsCommand.NewData data = new ContentsCommand.NewData(
                List.of(),
                List.of(new Extent(0, 1, new ExtentSource.Inline(ByteBuffer.allocate(1), 0))),
                0,
                ContentsCommand.Durability.NONE);
        files.created(file.value(), HOME);
        assertTrue(files.defer(
                        Intent.NONE,
                        file,
                        new ContentsCommand.Commit(file, data, 0, OptionalLong.empty(), OptionalLong.empty()),
                        StoragePolicy.DEFAULT)
                .isPresent());
    }

    @Test
    void aRetryOmitsAFileThatWasStoredMeanwhileAndMayBeDeleted() {
        files.observed(HOME, ACCEPTING);
        create(FIRST);
        create(SECOND);
        duringFailedAttempts.add(() -> sender.store(List.of(FIRST)));

        sender.store(List.of(FIRST, SECOND));

        assertEquals(List.of(FIRST, SECOND), committed);
    }
}
