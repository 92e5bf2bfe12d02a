package io.dbfs.services.path;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Looks up users by name or token in a cached list that is reloaded after five seconds, so a removed user is served for
 * that long. An unknown user may be new and also causes a reload, which concurrent calls share. Thread-safe; blocks
 * while it queries the supernode.
 */
public final class UserDirectory implements AutoCloseable {
    private static final long AGE_NANOS_MAX = Duration.ofSeconds(5).toNanos();
    private static final int S3_SECRETS_MAX = 10_000;

    private final UserSource source;
    private final LongSupplier nanoTime;
    private final InstantSource clock;
    /** A secret never changes. It is only used while the list has its key. */
    private final Cache<String, String> s3Secrets =
            Caffeine.newBuilder().maximumSize(S3_SECRETS_MAX).build();

    private volatile Reading last;

    /** @param begunNanos when it was asked for */
    private record Reading(KnownUsers users, long begunNanos) {}

    /**
     * @param source closed with this object
     * @param nanoTime a monotonic clock
     * @param clock by which tokens expire
     */
    public UserDirectory(UserSource source, LongSupplier nanoTime, InstantSource clock) {
        this.source = source;
        this.nanoTime = nanoTime;
        this.clock = clock;
        last = new Reading(new KnownUsers(0, List.of()), nanoTime.getAsLong() - AGE_NANOS_MAX - 1);
    }

    /**
     * The user of this name.
     *
     * @throws FsException EACCES if there is none; ETIMEDOUT if the supernode does not answer
     */
    public ServiceUser named(String name) {
        return find(users -> users.named(name))
                .orElseThrow(() -> new FsException(
                        Errno.EACCES,
                        "the certificate client/" + name + " belongs to no user (see: dbfs user add " + name + ")"));
    }

    /**
     * The user of a token.
     *
     * @throws FsException EACCES if there is none; ETIMEDOUT if the supernode does not answer
     */
    public ServiceUser withToken(String token) {
        return find(users -> users.withToken(token, clock.instant().getEpochSecond()))
                .orElseThrow(
                        () -> new FsException(
                                Errno.EACCES,
                                "unknown token: it was revoked, has expired, or belongs to another system (see: dbfs user token)"));
    }

    /**
     * The user of an S3 access key ID; empty if the key is unknown.
     *
     * @throws FsException ETIMEDOUT if the supernode does not answer
     */
    public Optional<S3User> withS3Key(String id) {
        return find(users -> users.withS3Key(id)
                        .map(name -> Map.entry(name, users.named(name).orElseThrow())))
                .flatMap(user -> Optional.ofNullable(s3Secrets.get(
                                id,
                                unknown -> source.s3Secret(user.getKey(), id).orElse(null)))
                        .map(secret -> new S3User(user.getKey(), user.getValue(), secret)));
    }

    /**
     * Whether the system is encrypted at rest, which the supernode reports with the list.
     *
     * @param recheck whether to confirm a negative answer with the supernode
     */
    public boolean isEncryptedAtRest(boolean recheck) {
        if (recheck && !source.isEncryptedAtRest()) {
            var _ = readSince(nanoTime.getAsLong());
        }
        return source.isEncryptedAtRest();
    }

    private <T> Optional<T> find(Function<KnownUsers, Optional<T>> question) {
        long now = nanoTime.getAsLong();
        return question.apply(readSince(now - AGE_NANOS_MAX)).or(() -> question.apply(readSince(now)));
    }

    private KnownUsers readSince(long nanos) {
        Reading reading = last;
        return reading.begunNanos - nanos >= 0 ? reading.users : readAgain(nanos);
    }

    private synchronized KnownUsers readAgain(long nanos) {
        if (last.begunNanos - nanos < 0) {
            long begun = nanoTime.getAsLong();
            last = new Reading(source.read(last.users), begun);
        }
        return last.users;
    }

    @Override
    public void close() {
        source.close();
    }
}
