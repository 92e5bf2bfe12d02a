package io.dbfs.rpc;

import java.security.Security;

/**
 * Configures how long this process caches the addresses of host names. By default, the JVM and gRPC each keep an address for
 * 30 seconds, which is as long as a request may take. A server that restarts with another address, as every Kubernetes pod
 * does, would be unreachable meanwhile.
 */
public final class HostNameCache {
    /** The JVM reads this name as a security property, and gRPC as a system property. */
    private static final String TTL = "networkaddress.cache.ttl";

    private static final String NEGATIVE_TTL = "networkaddress.cache.negative.ttl";
    private static final String JVM_SYSTEM_TTL = "sun.net.inetaddr.ttl";
    private static final String DEFAULT_NEGATIVE_SECONDS = "10";
    private static final String SECONDS = "2";

    private HostNameCache() {}

    /** Must be called before the first lookup. Keeps a duration that the administrator has configured. */
    public static void shorten() {
        if (Security.getProperty(TTL) == null && System.getProperty(JVM_SYSTEM_TTL) == null) {
            Security.setProperty(TTL, SECONDS);
        }
        if (DEFAULT_NEGATIVE_SECONDS.equals(Security.getProperty(NEGATIVE_TTL))) {
            Security.setProperty(NEGATIVE_TTL, SECONDS);
        }
        if (System.getProperty(TTL) == null) {
            // gRPC then relies on the cache of the JVM.
            System.setProperty(TTL, "0");
        }
    }
}
