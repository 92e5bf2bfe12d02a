package io.dbfs.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.dbfs.common.Errno;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.proto.LogPosition;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.UnlinkOperation;
import org.junit.jupiter.api.Test;

/** Where in the log an operation was applied: what recorded histories are checked by. */
final class AnswerPositionTest {
    @Test
    void outcomesAndRefusalsHaveThePositionThatIsAskedFor() {
        try (NamesFixture names = new NamesFixture()) {
            names.file(NamesFixture.ROOT, "a");
            NameOutcome done = names.run(unlink().setWithLogPosition(true));
            assertEquals(position(names), done.getLogPosition());
            NameOutcome refused = names.run(unlink().setWithLogPosition(true));
            assertEquals(Errno.ENOENT.code(), refused.getRefusal().getErrno());
            assertEquals(position(names), refused.getLogPosition());
            assertFalse(names.run(unlink()).hasLogPosition());
        }
    }

    /** Members of the previous release would store another outcome. */
    @Test
    void thereIsNoneBeforeAnUpgradeIsFinalized() {
        try (NamesFixture names = new NamesFixture(FeatureLevel.FIRST)) {
            assertFalse(names.run(unlink().setWithLogPosition(true)).hasLogPosition());
        }
    }

    private static NameOperation.Builder unlink() {
        return NameOperation.newBuilder()
                .setUnlink(UnlinkOperation.newBuilder()
                        .setParent(NamesFixture.ROOT)
                        .setName(NamesFixture.bytes("a")));
    }

    /** Of the last operation: its time is its index. */
    private static LogPosition position(NamesFixture names) {
        return LogPosition.newBuilder().setIndex(names.now()).setCommand(1).build();
    }
}
