package io.dbfs.daemon.keeper;

import io.dbfs.common.CommandFailure;
import io.dbfs.daemon.keeper.KeeperSocket.Message;
import io.dbfs.daemon.keeper.KeeperSocket.Verb;
import io.dbfs.daemon.process.Run;
import io.dbfs.daemon.process.RunDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** Asks a mount's keeper to hand the mount to a daemon of this installation. */
public final class ReloadRequest {
    /** Longer than the time that the keeper gives a new daemon to start. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private ReloadRequest() {}

    /**
     * Waits for the reload, and returns the pid of the new daemon.
     *
     * @throws CommandFailure if the mount has no keeper, or if the reload fails
     */
    public static String send(Path mountPoint) throws IOException {
        Run run = RunDirectory.ofThisUser()
                .find(mountPoint)
                .orElseThrow(() -> CommandFailure.unavailable(mountPoint
                        + ": not mounted, or not served by a daemon of this user, so there is nothing to reload;"
                        + " if a host keeper holds the mount, mount it again with --host-keeper"));
        Run.KeeperAddress keeper = run.keeper()
                .filter(address -> address.process().handle().isPresent())
                .orElseThrow(
                        () -> CommandFailure.failed(
                                mountPoint
                                        + ": cannot be reloaded, because it has no keeper; unmount it, and mount it again with --daemon or --keeper"));
        String launcher = System.getProperty("dbfs.launcher");
        if (launcher == null) {
            throw CommandFailure.usage("mount --reload: must be run through the dbfs launcher script");
        }
        try (KeeperSocket socket = KeeperSocket.connect(keeper.socket())) {
            socket.setTimeout(TIMEOUT);
            socket.send(Verb.RELOAD, null, launcher, System.getProperty("dbfs.build", ""));
            Message answer = socket.receive();
            if (answer.verb() != Verb.SERVING) {
                throw CommandFailure.failed(mountPoint + ": not reloaded: " + answer.argument(0));
            }
            return answer.argument(0);
        } catch (IOException e) {
            if (KeeperSocket.isTimeout(e)) {
                throw CommandFailure.failed(mountPoint
                        + ": its keeper is not responding, but the reload may still complete; see the mount's log");
            }
            throw CommandFailure.failed(
                    mountPoint + ": not reloaded, because its keeper did not answer: " + e.getMessage());
        }
    }
}
