package io.dbfs.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The leader's clock is ahead for a while. */
final class CorrectedClockTest {
    private static final Duration YEAR = Duration.ofDays(365);

    @Test
    void timesFollowTheCorrectedClockAndCachesCanTellTheOrder() {
        try (NamesFixture names = new NamesFixture()) {
            NameOutcome after = createAfterCorrection(names, YEAR);

            Inode root = after.getAlsoChanged(0);
            assertEquals(names.now(), after.getInode().getCtimeNanos());
            assertEquals(names.now(), root.getMtimeNanos());
            assertEquals(names.now(), root.getCtimeNanos());
            assertEquals(1, root.getCtimeSteps());
        }
    }

    @Test
    void timesDoNotGoBackForASmallDifference() {
        try (NamesFixture names = new NamesFixture()) {
            Inode root = createAfterCorrection(names, Duration.ofSeconds(30)).getAlsoChanged(0);

            assertTrue(root.getCtimeNanos() >= Duration.ofSeconds(30).toNanos());
            assertEquals(0, root.getCtimeSteps());
        }
    }

    @Test
    void aSystemThatWasStuckAheadRecoversWhenItsUpgradeIsFinalized() {
        try (NamesFixture names = new NamesFixture(FeatureLevel.LOCAL_DECISIONS)) {
            assertTrue(createAfterCorrection(names, YEAR).getInode().getCtimeNanos() >= YEAR.toNanos());

            names.raiseFeatureLevel();

            assertEquals(create(names, "finalized").getInode().getCtimeNanos(), names.now());
        }
    }

    private static NameOutcome createAfterCorrection(NamesFixture names, Duration ahead) {
        names.setClockAhead(ahead);
        assertTrue(create(names, "during").getInode().getCtimeNanos() >= ahead.toNanos());
        names.setClockAhead(Duration.ZERO);
        return create(names, "after");
    }

    private static NameOutcome create(NamesFixture names, String name) {
        return names.run(NameOperation.newBuilder()
                .setCreate(CreateOperation.newBuilder()
                        .setParent(NamesFixture.ROOT)
                        .setName(ByteString.copyFromUtf8(name))
                        .setType(InodeType.DIRECTORY)));
    }
}
