package io.dbfs.search;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class GroupOutagesTest {
    private static final int GROUP = 1;

    private final GroupOutages outages = new GroupOutages();

    @Test
    void twoElectionsAreNotOneOutage() {
        fail(0, 5);
        fail(20, 25);
        assertFalse(isDownAt(25));

        fail(25, 30);
        assertTrue(isDownAt(30));
    }

    @Test
    void aRequestThatFailsAfterAnotherWasAnsweredIsIgnored() {
        outages.answered(GROUP, seconds(4));
        fail(1, 6);
        fail(7, 12);
        assertFalse(isDownAt(12));
    }

    @Test
    void aGroupStaysDownOnlyWhileItIsAskedOccasionally() {
        fail(0, 10);
        fail(30, 31);
        assertTrue(isDownAt(50));

        fail(3600, 3601);
        assertFalse(isDownAt(3601));
    }

    @Test
    void waitingForAnotherGroupNeitherExtendsNorInterruptsAnOutage() {
        outages.failed(GROUP, seconds(0), seconds(1), seconds(5));
        outages.failed(GROUP, seconds(5), seconds(6), seconds(10));
        assertFalse(isDownAt(10));

        fail(10, 11);
        assertTrue(isDownAt(11));
    }

    private void fail(int askedSecond, int failedSecond) {
        outages.failed(GROUP, seconds(askedSecond), seconds(failedSecond), seconds(failedSecond));
    }

    private boolean isDownAt(int second) {
        return outages.isDown(GROUP, seconds(second));
    }

    private static long seconds(int seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }
}
