package io.dbfs.admin.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.CommandFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ConversionWindowTest {
    @Test
    void theWindowIsClosedAfterAnOutageOfTheCluster() {
        AtomicInteger failures = new AtomicInteger(2);
        List<Duration> accepted = new ArrayList<>();
        ConversionWindow window = new ConversionWindow(remaining -> {
            if (failures.getAndDecrement() > 0) {
                throw CommandFailure.unavailable("the cluster has no leader");
            }
            accepted.add(remaining);
        });

        window.renew();
        window.close();

        assertEquals(List.of(Duration.ZERO), accepted);
    }
}
