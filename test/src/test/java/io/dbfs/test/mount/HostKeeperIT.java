package io.dbfs.test.mount;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.KeptMount;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the keeper of a mount with its daemon, as Kubernetes replaces a container. */
@Timeout(300)
final class HostKeeperIT {
    private static final String FUNCTIONS = """
            until_true() { until eval "$1" 2> /dev/null; do sleep 0.1; done; }
            parent() { awk '/^PPid/ { print $2 }' /proc/$(daemon)/status; }
            times_held() { grep -c 'is held' $home/host.log; }
            start_host() {
              $home/dbfs host-keeper $home/socket > $home/host.log 2>&1 &
              host=$!
              until_true '(($(times_held) == 1))'
            }
            start_container() {
              local before=$(times_held)
              $home/keeper >> $home/log 2>&1 &
              container=$!
              until_true '(($(times_held) > before))'
              [[ $(parent) == $container ]]
            }
            """;

    @Test
    void programsContinueWhileContainersComeAndGo(@TempDir Path scratch) throws IOException {
        Path home = Files.createDirectory(scratch.resolve("kept"));
        Deployment deployment = DefaultSystem.get();
        try (KeptMount mount = new KeptMount(
                home, deployment, "--host-keeper", home.resolve("socket").toString())) {
            mount.runWhileBusy(deployment.mount(), FUNCTIONS + """
                    start_host
                    first=$(parent)

                    # A faulty release changes nothing.
                    touch $home/broken
                    fails $home/keeper
                    rm $home/broken
                    [[ $(parent) == $first ]]

                    # A rolling update.
                    start_container
                    kill $first

                    # The host keeper is replaced, and then the container runs out of memory.
                    kill $host; wait $host || true
                    start_host
                    kill -KILL $container $(daemon)
                    start_container

                    # A daemon outlives its keeper.
                    orphan=$(daemon)
                    kill -KILL $container
                    start_container
                    until_true "[[ ! -e /proc/$orphan/fd/0 ]]"

                    # The pod is deleted.
                    kill $container; wait $container
                    start_container
                    """);
            Await.until(
                    "the restarts are reported",
                    Duration.ofSeconds(90),
                    () -> deployment.status().getMountsList().stream()
                            .anyMatch(status -> status.getRestarts().getCrashes() == 2
                                    && status.getRestarts().getReloads() == 2));

            // A mount without a daemon is only unmounted by force, and the next container mounts anew.
            Shell.run(
                    home,
                    "home='" + home + "'\nsupernode="
                            + deployment.supernodeAddresses().get(0) + "\n" + KeptMount.FUNCTIONS + FUNCTIONS + """
                    keeper=$(parent)
                    kill $keeper
                    until_true "[[ ! -e /proc/$keeper/fd/0 ]]"
                    fails timeout -s KILL 30 ./dbfs mount $supernode mnt 2> refusal
                    grep 'daemon is not responding' refusal
                    fails timeout -s KILL 30 ./dbfs warmup --evict --timeout 1s mnt 2> refusal
                    grep 'not emptied within' refusal
                    fails ./dbfs umount mnt
                    ./dbfs umount --force mnt
                    start_container
                    ls mnt/kept/log
                    ./dbfs umount mnt
                    fails grep -F " $home/mnt " /proc/mounts
                    """);
            Await.until(
                    "the host keeper has released the mount",
                    Duration.ofSeconds(90),
                    () -> Files.readString(home.resolve("host.log")).contains("no longer mounted"));
        }
    }
}
