package io.dbfs.test.security;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.NetworkHost;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A host whose disks are ext4 images, which are mounted below {@link #DISKS}. */
record DiskHost(NetworkHost network) {
    static final String DISKS = "/var/lib/dbfs/";
    static final Duration WITHIN = Duration.ofMinutes(3);
    /** These commands only call the servers. Those that change the host get a process of their own. */
    private static final Pattern CLIENT_COMMAND = Pattern.compile(
            "status|health|why|whatif|info|get|put|policy|quota|snapshot|token|export|cluster set|gc|scrub|fsck|node (list|drain|undrain)");

    void format(String... disks) {
        for (String disk : disks) {
            run("d=" + disk
                    + "; mkdir $d; truncate -s 1G $d.image; mkfs.ext4 -q -m 0 -b 4096 -J size=4 -O encrypt $d.image");
            mount(disk);
        }
    }

    void mount(String disk) {
        run("mount -o loop,barrier=0,noinit_itable " + disk + ".image " + disk);
    }

    String run(String script) {
        return network.run("PATH=$PATH:/usr/sbin; cd " + DISKS + "; " + script);
    }

    String onMount(String script) {
        return network.run("cd " + network.mount() + "; " + script);
    }

    /** Runs a command, in which {@code @} stands for the directory of the disks. */
    String dbfs(String command) {
        return attempt(command).requireSuccess(command);
    }

    private DbfsCommand.Result attempt(String command) {
        String[] arguments = command.replaceAll("(?<=[ :])@", DISKS).split(" ");
        return CLIENT_COMMAND.matcher(command).lookingAt()
                ? network.tryDbfsResident(arguments)
                : network.tryDbfs(arguments);
    }

    List<String> storageProcesses() {
        return run("pgrep -f ' node -c /etc/dbfs/' || true").lines().toList();
    }

    void killStorage() {
        signalStorage("KILL");
    }

    /** The nodes announce their stop, and are declared dead only after the restart timeout. */
    void stopStorage() {
        signalStorage("TERM");
    }

    private void signalStorage(String signal) {
        storageProcesses()
                .forEach(process ->
                        run("kill -" + signal + " " + process + "; tail --pid=" + process + " -f /dev/null"));
    }

    void startStorage() throws IOException {
        network.spawn("storage", "node", "-c", "/etc/dbfs/disk1.yaml");
    }

    /** Waits until the output of a command satisfies a condition. */
    void await(String command, Predicate<String> condition) {
        String[] last = {""};
        try {
            Await.until(command, WITHIN, () -> {
                last[0] = attempt(command).out();
                return condition.test(last[0]);
            });
        } catch (AssertionError e) {
            throw new AssertionError("dbfs " + command + " prints:\n" + last[0] + run("tail -n 30 log/disk*.log"), e);
        }
    }

    /** Waits until so many nodes have a line in the list that contains a match of an expression. */
    void awaitNodes(int count, String expression) {
        await(
                "node list",
                list -> list.lines()
                                .filter(Pattern.compile(expression).asPredicate())
                                .count()
                        == count);
    }
}
