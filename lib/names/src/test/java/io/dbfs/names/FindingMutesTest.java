package io.dbfs.names;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Errno;
import io.dbfs.machine.StateView;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.FindingMute;
import io.dbfs.proto.MuteFindingsCommand;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FindingMutesTest {
    private final NamesFixture names = new NamesFixture();

    @AfterEach
    void close() {
        names.close();
    }

    private static FindingMute mute(String code, String subject, long until) {
        return FindingMute.newBuilder()
                .setCode(code)
                .setSubject(subject)
                .setUntilMillis(until)
                .build();
    }

    private int apply(long now, FindingMute mute) {
        return names.apply(
                        NamesCommand.newBuilder()
                                .setMuteFindings(MuteFindingsCommand.newBuilder()
                                        .setNowMillis(now)
                                        .setMute(mute)),
                        NameOutcome.class)
                .getRefusal()
                .getErrno();
    }

    private List<FindingMute> mutes() {
        try (StateView state = names.view()) {
            return new NamesReader(state).findingMutes();
        }
    }

    @Test
    void aMuteReplacesTheEarlierOneOfItsCodeAndSubject() {
        assertEquals(0, apply(0, mute("A", "", 10)));
        assertEquals(0, apply(0, mute("A", "node a", 10)));
        assertEquals(0, apply(1, mute("A", "", 20)));
        assertEquals(List.of(mute("A", "node a", 10), mute("A", "", 20)), mutes());
        assertEquals(0, apply(2, mute("A", "", 0)));
        assertEquals(List.of(mute("A", "node a", 10)), mutes());
    }

    @Test
    void whatIsOverIsDropped() {
        assertEquals(0, apply(0, mute("A", "", 10)));
        assertEquals(0, apply(10, mute("B", "", 20)));
        assertEquals(List.of(mute("B", "", 20)), mutes());
    }

    @Test
    void thereIsALimit() {
        for (int i = 0; i < 1000; i++) {
            assertEquals(0, apply(0, mute("A", "node " + i, 10)));
        }
        assertEquals(Errno.ENOSPC.code(), apply(0, mute("A", "", 10)));
        assertEquals(0, apply(10, mute("A", "", 20)));
    }
}
