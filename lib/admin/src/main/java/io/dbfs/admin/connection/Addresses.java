package io.dbfs.admin.connection;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Ports;
import io.dbfs.common.config.SettingType;
import io.dbfs.rpc.HostPort;
import java.util.List;

/** Parses server addresses in arguments. */
public final class Addresses {

    private Addresses() {}

    /**
     * Parses the addresses of supernode processes: {@code host[:port][,host[:port]...]}.
     *
     * @throws CommandFailure naming the argument and what is expected
     */
    public static List<String> parse(String argument, String text) {
        return parse(argument, text, Ports.SUPERNODE);
    }

    /** Parses addresses with another default port. */
    public static List<String> parse(String argument, String text, int defaultPort) {
        // One valid address is enough, so that an entry in /etc/fstab with a misspelled spare one still mounts.
        return SettingType.listOf(SettingType.hostPort(defaultPort))
                .parse(text)
                .filter(addresses -> addresses.stream().map(HostPort::parse).anyMatch(HostPort::hasValidHost))
                .orElseThrow(() -> CommandFailure.usage(
                        argument + ": " + text + " (expected: HOST:PORT[,HOST:PORT...] with ports from 1 to 65535"
                                + (text.contains("_") ? ", and no '_' in host names" : "") + ")"));
    }
}
