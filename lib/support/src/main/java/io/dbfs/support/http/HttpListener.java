package io.dbfs.support.http;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.dbfs.rpc.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** Opens HTTP servers of the JDK. They close a connection on which a request or its reply takes longer than a limit. */
public final class HttpListener {
    /** The time that a request may take, and its reply, unless the JVM was started with other limits. */
    public static final Duration TIME_MAX = Duration.ofSeconds(10);

    private HttpListener() {}

    /** Whether clients have to show a certificate of the system. */
    public enum Clients {
        CERTIFIED,
        ANYBODY
    }

    /**
     * Binds a server, which still has to be started.
     *
     * @param setting the name of the address's setting, for the error
     * @param address "host:port"; port 0 takes a free one
     * @param tls empty to disable encryption and authentication
     * @throws IOException with one line for the user if it cannot listen there
     */
    public static HttpServer open(String setting, String address, Optional<SSLContext> tls, Clients clients)
            throws IOException {
        configure();
        HostPort listening = HostPort.parse(address);
        try {
            if (tls.isEmpty()) {
                return HttpServer.create(listening.resolve(), 0);
            }
            HttpsServer server = HttpsServer.create(listening.resolve(), 0);
            server.setHttpsConfigurator(new HttpsConfigurator(tls.get()) {
                @Override
                public void configure(HttpsParameters parameters) {
                    SSLParameters required = getSSLContext().getDefaultSSLParameters();
                    required.setNeedClientAuth(clients == Clients.CERTIFIED);
                    required.setCipherSuites(chaChaFirst(required.getCipherSuites()));
                    required.setUseCipherSuitesOrder(true);
                    parameters.setSSLParameters(required);
                }
            });
            return server;
        } catch (IOException e) {
            throw new IOException(setting + ": " + address + ": " + e.getMessage(), e);
        }
    }

    /**
     * The JDK uses the CPU's AES instructions only in code of its optimizing compiler, which is off on small hosts.
     * AES-GCM then takes six times the CPU time of ChaCha20.
     */
    private static String[] chaChaFirst(String[] suites) {
        return Arrays.stream(suites)
                .sorted(Comparator.comparing(suite -> !suite.contains("CHACHA20")))
                .toArray(String[]::new);
    }

    /**
     * Sets time limits, because the JDK's server would otherwise block one of its few threads on an incomplete request
     * indefinitely. Also disables Nagle's algorithm: headers are sent separately, and the body would wait 40 ms for
     * their acknowledgement.
     */
    private static void configure() {
        String seconds = String.valueOf(TIME_MAX.toSeconds());
        Map.of("maxReqTime", seconds, "maxRspTime", seconds, "nodelay", "true").forEach((name, value) -> {
            String property = "sun.net.httpserver." + name;
            if (System.getProperty(property) == null) {
                System.setProperty(property, value);
            }
        });
    }
}
