package io.dbfs.test.harness;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Hosts on one switch, with addresses 10.77.0.1 and so on, or with IPv6 addresses only. */
public final class HostNetwork implements AutoCloseable {
    private static final Duration READY = Duration.ofMinutes(3);
    private static final int OWN_NUMBER = 100;
    private static final Pattern TOKEN = Pattern.compile("DBFS1-[^\\s']+");

    private final List<NetworkHost> everything = new ArrayList<>();
    /** Formats a host's number as its address with the length of the prefix. */
    private final IntFunction<String> addresses;

    public HostNetwork() {
        this(number -> "10.77.0." + number + "/24");
    }

    private HostNetwork(IntFunction<String> addresses) {
        this.addresses = addresses;
    }

    /** Returns a network whose hosts have the addresses fd77::1 and so on. */
    public static HostNetwork ipv6() {
        return new HostNetwork(number -> "fd77::" + number + "/64");
    }

    /** Starts hosts of these names, each with a directory below {@code parent}. */
    public List<NetworkHost> start(Path parent, String... names) throws IOException {
        NetworkHost bridge = start(parent, "switch");
        bridge.becomeSwitch();
        List<NetworkHost> hosts = new ArrayList<>();
        for (String name : names) {
            NetworkHost host = start(parent, name);
            hosts.add(host);
            host.connect(bridge, addresses.apply(hosts.size()));
        }
        return hosts;
    }

    /** Lets this JVM reach the hosts. It must have a network namespace of its own, as under {@code scripts/test}. */
    public void connectThisProcess() {
        // The kernel removes the interface of an earlier network in the background.
        Await.until(
                "this JVM has only a loopback interface",
                Duration.ofSeconds(10),
                () -> Shell.run(Path.of("/"), "ip -o link show up").lines().count() == 1);
        everything.get(0).connectThisProcess(addresses.apply(OWN_NUMBER));
    }

    private NetworkHost start(Path parent, String name) throws IOException {
        NetworkHost host = NetworkHost.start(parent, name);
        everything.add(host);
        return host;
    }

    /** The first token in a command's output. */
    public static String token(String output) {
        Matcher token = TOKEN.matcher(output);
        assertTrue(token.find(), output);
        return token.group();
    }

    /** Waits until so many storage nodes are healthy. */
    public static void awaitNodes(NetworkHost administrator, int count) {
        Await.until(
                count + " nodes are healthy",
                READY,
                () -> administrator
                                .dbfs("node", "list")
                                .lines()
                                .filter(line -> line.contains(" healthy "))
                                .count()
                        == count);
    }

    /** Removes the switch, which was made first, last. */
    @Override
    public void close() {
        Collections.reverse(everything);
        assertAll(everything.stream().map(host -> host::close));
    }
}
