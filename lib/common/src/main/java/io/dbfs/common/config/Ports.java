package io.dbfs.common.config;

/** The ports that apply to an address that has none. */
public final class Ports {
    public static final int SUPERNODE = 7400;
    /** A storage node is also a gateway. */
    public static final int NODE = 7500;

    public static final int GATEWAY = 7600;
    public static final int CONSOLE = 7443;
    public static final int S3 = 7900;
    public static final int METRICS = 9400;

    private Ports() {}

    /** Appends a port to a host name or IP address that has none. Any other text is returned unchanged. */
    static String complete(String text, int port) {
        if (text.matches("[A-Za-z0-9._-]*[A-Za-z.][A-Za-z0-9._-]*|\\[[0-9A-Fa-f:.]+]")) {
            return text + ":" + port;
        }
        // A last group of four decimal digits may be meant as a port, which requires brackets.
        boolean isBareIpv6 = text.matches("[0-9A-Fa-f.]*(:[0-9A-Fa-f.]*){2,7}") && !text.matches(".*:[0-9]{4,5}");
        return isBareIpv6 ? "[" + text + "]:" + port : text;
    }
}
