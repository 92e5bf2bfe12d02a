package io.dbfs.support.audit;

import com.google.gson.JsonObject;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.PrivateDirectory;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.common.security.Callers;
import io.dbfs.common.security.PeerIdentity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records granted and denied access as a JSON object on each line, with {@code time}, {@code action}, {@code by},
 * {@code from}, {@code subject} and {@code outcome}; unknown fields are omitted. There are no secrets in it. A
 * dedicated thread writes it, so that a slow disk delays no request. Thread-safe.
 */
public final class AuditLog implements AutoCloseable {
    /** Its name in a process's directory. */
    public static final String FILE = "audit.log";

    /** Size at which the file becomes {@code NAME.1}, that one {@code NAME.2}, and so on. */
    public static final long DEFAULT_BYTES_MAX = 10L << 20;

    /** Keeps nothing. */
    public static final AuditLog NONE = new AuditLog(Optional.empty(), DEFAULT_BYTES_MAX, InstantSource.system());

    /** The outcome of a successful action. */
    public static final String DONE = "done";

    /** Limits the recorded refusals of callers without a certificate, so that they cannot displace other entries. */
    static final int ANONYMOUS_PER_MINUTE = 60;

    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    /** Earlier files that are kept. */
    private static final int FILES_MAX = 9;

    private static final int WAITING_MAX = 1000;
    /** The number of lines that are remembered to suppress duplicates. */
    private static final int ONCE_MAX = 1000;

    private static final int TEXT_MAX = 300;

    private static final Set<PosixFilePermission> OWNER_ALONE = PosixFilePermissions.fromString("rw-------");

    private final AtomicLong lost = new AtomicLong();
    private final Optional<Path> file;
    private final long bytesMax;
    private final boolean requiresMount;
    private final InstantSource clock;
    private final ThreadPoolExecutor writer = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(WAITING_MAX),
            DaemonThreads.factory("audit-log"),
            (line, full) -> {
                lost.incrementAndGet();
                LOG.warn("an audit log entry was lost: the disk is too slow");
            });

    /** When a line was last written, by its text without the address: in seconds since the epoch, the oldest first. */
    private final Map<String, Long> written = new LinkedHashMap<>();

    private long minute;
    private int strangers;

    /**
     * @param file empty: nothing is written
     * @param bytesMax size of a file
     */
    public AuditLog(Optional<Path> file, long bytesMax, InstantSource clock) {
        this(file, bytesMax, clock, false);
    }

    /** Returns a log that writes nothing while the disk of this data directory is unmounted. */
    public static AuditLog inDataDirectory(Path data, InstantSource clock) {
        return new AuditLog(Optional.of(data.resolve(FILE)), DEFAULT_BYTES_MAX, clock, true);
    }

    private AuditLog(Optional<Path> file, long bytesMax, InstantSource clock, boolean requiresMount) {
        this.requiresMount = requiresMount;
        this.file = file;
        this.bytesMax = bytesMax;
        this.clock = clock;
    }

    /**
     * The origin of a request, taken from the {@link Callers} of the current call.
     *
     * @param by null if the caller has shown no certificate
     * @param from "host:port", null if it is not known
     */
    public record Source(
            @Nullable PeerIdentity by, @Nullable String from) {
        /** Returns the origin of the call that this thread serves. */
        public static Source current() {
            return new Source(Callers.IDENTITY.get(), Callers.ADDRESS.get());
        }
    }

    /**
     * Adds a line.
     *
     * @param action such as "join"
     * @param subject what it is done to, such as "node/a"
     * @param outcome {@link #DONE}, or why it was refused
     */
    public void add(Source source, String action, String subject, String outcome) {
        Instant now = clock.instant();
        boolean refusedStranger = source.by == null && !outcome.equals(DONE);
        if (file.isEmpty() || (refusedStranger && !admitsStranger(now.getEpochSecond() / 60))) {
            return;
        }
        JsonObject line = new JsonObject();
        line.addProperty("time", now.toString());
        line.addProperty("action", shortened(action));
        if (source.by != null) {
            line.addProperty("by", source.by.role().text() + "/" + source.by.name());
        }
        if (source.from != null) {
            line.addProperty("from", source.from);
        }
        line.addProperty("subject", shortened(subject));
        line.addProperty("outcome", shortened(outcome));
        String text = line + "\n";
        writer.execute(() -> write(file.get(), text));
    }

    /** Number of lines that could not be written so far. */
    public long linesLost() {
        return lost.get();
    }

    /** As {@link #add}, unless the same caller had the same line within an interval: callers that try again do not fill the log. */
    public void addOnce(Duration interval, Source source, String action, String subject, String outcome) {
        String key = String.join("\n", String.valueOf(source.by), action, shortened(subject), shortened(outcome));
        if (isNew(key, interval)) {
            add(source, action, subject, outcome);
        }
    }

    private synchronized boolean isNew(String key, Duration interval) {
        long now = clock.instant().getEpochSecond();
        Long last = written.get(key);
        if (last != null && now - last < interval.toSeconds()) {
            return false;
        }
        written.remove(key);
        written.put(key, now);
        if (written.size() > ONCE_MAX) {
            written.remove(written.keySet().iterator().next());
        }
        return true;
    }

    /** Truncates a text, because clients control names, and refusals quote their requests. */
    private static String shortened(String text) {
        return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + "...";
    }

    private synchronized boolean admitsStranger(long now) {
        if (now != minute) {
            minute = now;
            strangers = 0;
        }
        strangers++;
        if (strangers == ANONYMOUS_PER_MINUTE + 1) {
            LOG.warn(
                    "more than {} unauthenticated calls were refused in one minute; further ones are omitted"
                            + " from the audit log",
                    ANONYMOUS_PER_MINUTE);
        }
        return strangers <= ANONYMOUS_PER_MINUTE;
    }

    private void write(Path path, String line) {
        try {
            if (requiresMount) {
                DataDirectory.requireMounted(path.resolveSibling(""));
            }
            if (Files.exists(path) && Files.size(path) + line.length() > bytesMax) {
                rotate(path);
            }
            if (!Files.exists(path)) {
                PrivateDirectory.prepareFor(path);
                Files.createFile(path, PosixFilePermissions.asFileAttribute(OWNER_ALONE));
            }
            Files.writeString(path, line, StandardCharsets.UTF_8, StandardOpenOption.APPEND);
        } catch (IOException e) {
            lost.incrementAndGet();
            LOG.error("an audit log entry was lost", e);
        }
    }

    private static void rotate(Path path) throws IOException {
        for (int number = FILES_MAX - 1; number >= 0; number--) {
            Path from = number == 0 ? path : numbered(path, number);
            if (Files.exists(from)) {
                Files.move(from, numbered(path, number + 1), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private static Path numbered(Path path, int number) {
        return path.resolveSibling(path.getFileName() + "." + number);
    }

    /** Flushes the queued entries. */
    @Override
    public void close() {
        if (!DaemonThreads.finish(writer)) {
            LOG.warn("the last audit log entries were lost: the disk is too slow");
        }
    }
}
