package io.dbfs.common.security;

import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

final class SessionContextTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("one");

    @Test
    void sessionsEndWithTheCredentialsAndAfterAnHour() throws SSLException {
        AtomicReference<Credentials> credentials = new AtomicReference<>(AUTHORITY.issue(Role.NODE, "n1"));
        AtomicLong nanos = new AtomicLong();
        SessionContext sessions =
                new SessionContext(() -> SslContextBuilder.forClient().build(), credentials::get, nanos::get);
        SslContext first = sessions.get();
        nanos.addAndGet(Duration.ofMinutes(59).toNanos());
        assertSame(first, sessions.get());

        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        SslContext second = sessions.get();
        assertNotSame(first, second);
        assertSame(second, sessions.get());

        credentials.set(AUTHORITY.issue(Role.NODE, "n1"));
        assertNotSame(second, sessions.get());
    }
}
