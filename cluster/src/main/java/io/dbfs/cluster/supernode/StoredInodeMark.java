package io.dbfs.cluster.supernode;

import io.dbfs.common.file.DurableFiles;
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
public final class StoredInodeMark {
    private static final Logger LOG = LoggerFactory.getLogger(StoredInodeMark.class);
    private static final String FILE = "INODES";
    private static final Pattern FORMAT = Pattern.compile("([0-9a-f]{1,16}) ([0-9a-f]{1,16})\n");

    private final @Nullable Path file;
    private InodeMark mark = InodeMark.getDefaultInstance();

    private StoredInodeMark(@Nullable Path file) {
        this.file = file;
    }

    /** Returns a mark that is not persisted. */
    public static StoredInodeMark inMemory() {
        return new StoredInodeMark(null);
    }

    /** Loads the mark from a data directory. A damaged file is ignored, since every node has a copy. */
    public static StoredInodeMark load(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        StoredInodeMark stored = new StoredInodeMark(file);
        if (Files.exists(file)) {
            Matcher line = FORMAT.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
            if (line.matches()) {
                stored.mark = InodeMark.newBuilder()
                        .setLastInode(Long.parseUnsignedLong(line.group(1), 16))
                        .setIssuer(Long.parseUnsignedLong(line.group(2), 16))
                        .build();
            } else {
                LOG.warn("{} is damaged and will be written again", file);
            }
        }
        return stored;
    }

    public synchronized InodeMark get() {
        return mark;
    }

    /** Keeps a mark if it is higher. A node with a full disk keeps it in memory only. */
    public synchronized void raise(InodeMark received) {
        if (received.getLastInode() <= mark.getLastInode()) {
            return;
        }
        mark = received;
        if (file != null) {
            try {
                DurableFiles.write(
                        file, Long.toHexString(mark.getLastInode()) + " " + Long.toHexString(mark.getIssuer()) + "\n");
            } catch (IOException e) {
                LOG.warn("{} cannot be written: {}", file, e.toString());
            }
        }
    }
}
