package io.dbfs.common.security;

import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/**
 * The TLS context of new connections. It resumes sessions: a second connection between the same processes takes 5 % of
 * the time, because no certificate is checked again. Therefore it is replaced, and its sessions end, when the
 * credentials change, and in any case after an hour. Thread-safe.
 */
final class SessionContext {
    private static final long AGE_NANOS_MAX = Duration.ofHours(1).toNanos();

    private final Factory factory;
    private final Supplier<Credentials> credentials;
    private final LongSupplier nanoTime;
    private volatile Version current;

    /** Makes a context without sessions. */
    @FunctionalInterface
    interface Factory {
        SslContext create() throws SSLException;
    }

    private record Version(SslContext context, Credentials credentials, long sinceNanos) {}

    /** @param nanoTime a monotonic clock */
    SessionContext(Factory factory, Supplier<Credentials> credentials, LongSupplier nanoTime) throws SSLException {
        this.factory = factory;
        this.credentials = credentials;
        this.nanoTime = nanoTime;
        current = create(credentials.get());
    }

    private Version create(Credentials valid) throws SSLException {
        return new Version(factory.create(), valid, nanoTime.getAsLong());
    }

    SslContext get() {
        Credentials valid = credentials.get();
        Version version = current;
        return isValid(version, valid) ? version.context() : replace(valid);
    }

    private boolean isValid(Version version, Credentials valid) {
        return version.credentials().equals(valid) && nanoTime.getAsLong() - version.sinceNanos() < AGE_NANOS_MAX;
    }

    private synchronized SslContext replace(Credentials valid) {
        if (!isValid(current, valid)) {
            try {
                current = create(valid);
            } catch (SSLException e) {
                throw new IllegalStateException("no TLS context, though there was one before", e);
            }
        }
        return current.context();
    }
}
