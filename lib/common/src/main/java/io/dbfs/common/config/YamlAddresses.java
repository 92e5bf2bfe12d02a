package io.dbfs.common.config;

import java.util.List;
import java.util.stream.Collectors;

/** Formats addresses for configuration files. An IPv6 address needs quotes, because YAML reads its brackets as a list. */
public final class YamlAddresses {
    private YamlAddresses() {}

    /** Returns {@code host:port} as a YAML value. */
    public static String value(String address) {
        return address.startsWith("[") ? '"' + address + '"' : address;
    }

    /** Returns the addresses as a YAML list on one line. */
    public static String list(List<String> addresses) {
        return addresses.stream().map(YamlAddresses::value).collect(Collectors.joining(", ", "[", "]"));
    }
}
