package io.dbfs.rpc;

import io.grpc.Status;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;

/** Short reasons of failed calls, for log lines. */
public final class TransportFailures {
    private static final int CAUSES_MAX = 16;
    /** gRPC's message when a server without HTTP/2 closes the connection. */
    private static final String CLOSED = "Network closed";

    private TransportFailures() {}

    /** Returns why this process rejected the server's certificate, if that caused the failure. */
    public static Optional<String> rejectedCertificate(Status failure) {
        Throwable cause = failure.getCause();
        for (int depth = 0; depth < CAUSES_MAX && cause != null; depth++) {
            if (cause instanceof CertificateException) {
                return Optional.ofNullable(cause.getMessage());
            }
            cause = cause.getCause();
        }
        return Optional.empty();
    }

    /** The reason, such as "connection refused"; one line, without the stack trace and addresses of the status. */
    public static String reason(Status failure) {
        Throwable cause = failure.getCause();
        String innermost = "";
        for (int depth = 0; depth < CAUSES_MAX && cause != null; depth++) {
            if (cause instanceof UnknownHostException) {
                return "unknown host name";
            }
            innermost = Objects.requireNonNullElse(cause.getMessage(), "");
            if (cause instanceof ConnectException && innermost.contains("refused")) {
                return "connection refused";
            }
            cause = cause.getCause();
        }
        if (failure.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            return "no answer";
        }
        String description = Objects.requireNonNullElse(failure.getDescription(), "");
        if (description.startsWith(CLOSED)) {
            return "closes the connection, as a Raft port does";
        }
        String text = innermost.isEmpty() ? description : innermost;
        return text.lines().findFirst().orElse(failure.getCode().name());
    }
}
