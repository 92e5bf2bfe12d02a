package io.dbfs.admin.connection;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.SettingType;
import io.dbfs.rpc.HostPort;
import java.util.List;

/** Parses server addresses in arguments. */
public final class Addresses {
    private static final SettingType<List<String>> TYPE = SettingType.listOf(SettingType.hostPort());

    private Addresses() {}

    /**
     * Parses {@code host:port[,host:port...]}.
     *
     * @throws CommandFailure naming the argument and what is expected
     */
    public static List<String> parse(String argument, String text) {
        // One valid address is enough, so that an entry in /etc/fstab with a misspelled spare one still mounts.
        return TYPE.parse(text)
                .filter(addresses -> addresses.stream().map(HostPort::parse).anyMatch(HostPort::hasValidHost))
                .orElseThrow(() -> CommandFailure.usage(
                        argument + ": " + text + " (expected: HOST:PORT[,HOST:PORT...] with ports from 1 to 65535"
                                + (text.contains("_") ? ", and no '_' in host names" : "") + ")"));
    }
}
