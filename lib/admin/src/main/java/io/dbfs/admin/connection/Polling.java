package io.dbfs.admin.connection;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits for a condition on a server by asking repeatedly. */
public final class Polling {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private Polling() {}

    /** Polls until the condition is true or the approximate timeout elapses, and returns the last result. */
    public static boolean await(BooleanSupplier question, Duration timeout) {
        boolean answer = question.getAsBoolean();
        for (long polls = timeout.dividedBy(POLL_INTERVAL); !answer && polls > 0 && pause(POLL_INTERVAL); polls--) {
            answer = question.getAsBoolean();
        }
        return answer;
    }

    /** Sleeps, and returns false if the thread is interrupted. */
    public static boolean pause(Duration time) {
        try {
            TimeUnit.MILLISECONDS.sleep(time.toMillis());
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
