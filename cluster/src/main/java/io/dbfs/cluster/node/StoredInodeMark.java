package io.dbfs.cluster.node;

import io.dbfs.common.DataDirectory;
import io.dbfs.common.DurableFiles;
import io.dbfs.proto.InodeMark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The highest {@link InodeMark} that a node has received from the supernode. Thread-safe. */
final class StoredInodeMark {
    private static final Logger LOG = LoggerFactory.getLogger(StoredInodeMark.class);
    private static final String FILE = "INODES";
    private static final Pattern FORMAT = Pattern.compile("([0-9a-f]{1,16}) ([0-9a-f]{1,16})(?: ([0-9a-f]{1,16}))?\n");

    /** The position changes with nearly every report, so it is written at once only after a large step, such as that of a new term. */
    private static final long POSITION_STEP = 10_000;

    private static final int UNWRITTEN_REPORTS_MAX = 10;

    private final @Nullable Path file;
    private InodeMark mark = InodeMark.getDefaultInstance();
    private InodeMark written = InodeMark.getDefaultInstance();
    private int unwrittenReports;

    private StoredInodeMark(@Nullable Path file) {
        this.file = file;
    }

    /** Returns a mark that is not persisted. */
    static StoredInodeMark inMemory() {
        return new StoredInodeMark(null);
    }

    /** Loads the mark from a data directory. A damaged file is ignored, since every node has a copy. */
    static StoredInodeMark load(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        StoredInodeMark stored = new StoredInodeMark(file);
        if (Files.exists(file)) {
            Matcher line = FORMAT.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
            if (line.matches()) {
                stored.mark = InodeMark.newBuilder()
                        .setLastInode(Long.parseUnsignedLong(line.group(1), 16))
                        .setIssuer(Long.parseUnsignedLong(line.group(2), 16))
                        .setPosition(line.group(3) == null ? 0 : Long.parseUnsignedLong(line.group(3), 16))
                        .build();
                stored.written = stored.mark;
            } else {
                LOG.warn("{} is damaged and will be written again", file);
            }
        }
        return stored;
    }

    synchronized InodeMark get() {
        return mark;
    }

    /** Keeps a mark if it is higher. A node with a full disk keeps it in memory only. */
    synchronized void raise(InodeMark received) {
        mark = (received.getLastInode() > mark.getLastInode() ? received : mark)
                .toBuilder()
                        .setPosition(Math.max(mark.getPosition(), received.getPosition()))
                        .build();
        if (mark.getLastInode() != written.getLastInode()
                || mark.getPosition() - written.getPosition() > POSITION_STEP
                || ++unwrittenReports >= UNWRITTEN_REPORTS_MAX) {
            flush();
        }
    }

    /** Forgets the position, because the node's cluster goes back to a backup and then reflects no later namespace. */
    synchronized void forgetPosition() {
        mark = mark.toBuilder().clearPosition().build();
        flush();
    }

    /** Writes the mark if it has changed. */
    synchronized void flush() {
        if (file == null || mark.equals(written)) {
            return;
        }
        written = mark;
        unwrittenReports = 0;
        String position = mark.getPosition() == 0 ? "" : " " + Long.toHexString(mark.getPosition());
        try {
            DataDirectory.requireMounted(file.resolveSibling(""));
            DurableFiles.write(
                    file,
                    Long.toHexString(mark.getLastInode()) + " " + Long.toHexString(mark.getIssuer()) + position + "\n");
        } catch (IOException e) {
            LOG.warn("{} cannot be written: {}", file, e.toString());
        }
    }
}
