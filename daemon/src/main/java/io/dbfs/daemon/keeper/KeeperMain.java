package io.dbfs.daemon.keeper;

import io.dbfs.common.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;

/** The process of a {@link Keeper}, which the launcher starts. */
public final class KeeperMain {
    private KeeperMain() {}

    /** The arguments are the launcher, the directory of its build, and the arguments of {@code dbfs}. */
    public static void main(String[] arguments) throws InterruptedException {
        List<String> words = List.of(arguments);
        int status = 1;
        try {
            status = run(new DaemonCommand(words.get(0), words.get(1), words.subList(2, words.size())));
        } catch (IllegalArgumentException e) {
            status = 2;
            Keeper.report(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            Keeper.report(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            Keeper.report("the keeper has failed: " + e);
        } finally {
            Runtime.getRuntime().halt(status);
        }
    }

    private static int run(DaemonCommand command) throws IOException, InterruptedException {
        Keeper keeper = new Keeper(command, TimeSource.SYSTEM, Duration.ofSeconds(1));
        // `dbfs mount --daemon` returns when the daemon has closed the standard output, so no copy may stay open here.
        System.out.close();
        // A signal must not terminate the process before the daemon has flushed its data.
        Semaphore never = new Semaphore(0);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            keeper.stop();
            never.acquireUninterruptibly();
        }));
        return keeper.run();
    }
}
