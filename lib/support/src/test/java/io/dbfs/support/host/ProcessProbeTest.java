package io.dbfs.support.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.ProcessFigures;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class ProcessProbeTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_000_000);

    @Test
    void aProcessKnowsItsLimits() {
        ProcessFigures figures = new ProcessProbe(TransportSecurity.off(), InstantSource.fixed(NOW)).figures();
        assertEquals(NOW.toEpochMilli(), figures.getClockMillis());
        assertTrue(
                figures.getOpenFiles() > 0 && figures.getOpenFiles() <= figures.getOpenFilesMax(), figures::toString);
        assertTrue(figures.getHeapMaxBytes() > 0, figures::toString);
        assertEquals(0, figures.getCertificateEndSeconds(), "without certificates");
    }

    @Test
    void theReceiverComparesTheClocks() {
        ProcessFigures sent = ProcessFigures.newBuilder()
                .setClockMillis(NOW.toEpochMilli() - 70)
                .build();
        assertEquals(-70, ProcessProbe.received(sent, InstantSource.fixed(NOW)).getClockAheadMillis());
        ProcessFigures earlierRelease = ProcessFigures.getDefaultInstance();
        assertEquals(earlierRelease, ProcessProbe.received(earlierRelease, InstantSource.fixed(NOW)));
    }
}
