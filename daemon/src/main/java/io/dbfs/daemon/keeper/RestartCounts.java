package io.dbfs.daemon.keeper;

import io.dbfs.daemon.keeper.KeeperSocket.Message;
import java.util.Arrays;

/**
 * How often the daemons of a mount were replaced.
 *
 * @param lastCrashNanos since the epoch
 */
record RestartCounts(int crashes, int reloads, long lastCrashNanos) {
    static final RestartCounts NONE = new RestartCounts(0, 0, 0);

    /** Reads the arguments that {@link #after} has appended. */
    static RestartCounts of(Message message, int first) {
        return new RestartCounts(
                Integer.parseInt(message.argument(first)),
                Integer.parseInt(message.argument(first + 1)),
                Long.parseLong(message.argument(first + 2)));
    }

    RestartCounts crashed(long epochNanos) {
        return new RestartCounts(crashes + 1, reloads, epochNanos);
    }

    RestartCounts reloaded() {
        return new RestartCounts(crashes, reloads + 1, lastCrashNanos);
    }

    /** Returns the arguments of a message that ends with these counts. */
    String[] after(String... arguments) {
        String[] all = Arrays.copyOf(arguments, arguments.length + 3);
        all[arguments.length] = Integer.toString(crashes);
        all[arguments.length + 1] = Integer.toString(reloads);
        all[arguments.length + 2] = Long.toString(lastCrashNanos);
        return all;
    }
}
