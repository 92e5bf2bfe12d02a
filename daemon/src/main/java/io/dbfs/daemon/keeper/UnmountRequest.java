package io.dbfs.daemon.keeper;

import io.dbfs.daemon.keeper.KeeperSocket.Verb;
import io.dbfs.daemon.process.Run;
import java.io.IOException;

/** Asks a keeper to unmount. SIGTERM would leave the mount to the host keeper, if there is one. */
public final class UnmountRequest {
    private UnmountRequest() {}

    /** Does not wait. Returns false if the keeper cannot be reached, for example from another network namespace. */
    public static boolean send(Run.KeeperAddress keeper) {
        try (KeeperSocket socket = KeeperSocket.connect(keeper.socket())) {
            socket.send(Verb.UNMOUNT, null);
            return true;
        } catch (IOException unreachable) {
            return false;
        }
    }
}
