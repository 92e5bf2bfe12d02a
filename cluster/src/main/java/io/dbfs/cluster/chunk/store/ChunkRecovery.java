package io.dbfs.cluster.chunk.store;

import io.dbfs.common.ChunkId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a store at its start: deletes unfinished files and counts the others.
 *
 * <p>Only chunks sealed shortly before the newest can be torn, because older ones were durable long before the crash; so only
 * those are opened. A torn block in a file with a valid trailer is detected by its checksum when it is read.
 */
final class ChunkRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkRecovery.class);
    private static final Duration AT_RISK = Duration.ofMinutes(10);
    private static final int RECENT_BEFORE_PRUNING = 4096;

    private final ChunkFiles files;
    private final ChunkSyncer syncer;
    private final Opener opener;
    private final List<ChunkEntry> recent = new ArrayList<>();
    private Instant newest = Instant.MIN;
    private int pruneAt = RECENT_BEFORE_PRUNING;
    private long chunks;
    private long bytes;

    /** Opens the file of a chunk for reading and syncing. */
    interface Opener {
        FileChannel open(Path file) throws IOException;
    }

    ChunkRecovery(ChunkFiles files, ChunkSyncer syncer) {
        this(files, syncer, file -> FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    ChunkRecovery(ChunkFiles files, ChunkSyncer syncer, Opener opener) {
        this.opener = opener;
        this.files = files;
        this.syncer = syncer;
    }

    /** Runs the recovery. Chunks that may not be durable are queued for a sync. */
    void run() throws IOException {
        Files.createDirectories(files.root());
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(files.root())) {
            for (Path folder : folders) {
                if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
                    visit(folder);
                }
            }
        }
        pruneRecent();
        for (ChunkEntry entry : recent) {
            examine(entry);
        }
    }

    /** Number of sealed chunks. */
    long chunks() {
        return chunks;
    }

    /** Total length of the sealed chunks. */
    long bytes() {
        return bytes;
    }

    private void visit(Path folder) throws IOException {
        try (DirectoryStream<Path> content = Files.newDirectoryStream(folder)) {
            for (Path file : content) {
                Optional<ChunkFiles.Sealed> chunk = files.sealedIn(file);
                if (chunk.isPresent()) {
                    count(chunk.get());
                } else if (ChunkFiles.isUnsealed(file)) {
                    Files.delete(file);
                }
            }
        }
    }

    private void count(ChunkFiles.Sealed chunk) throws IOException {
        ChunkId id = chunk.id();
        Path file = chunk.path();
        if (!files.find(id).path().equals(file)) {
            // It was replaced by one of a newer format, and the process ended before it was deleted.
            Files.delete(file);
            return;
        }
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        OptionalInt length = chunk.lengthInFileOf(attributes.size());
        if (length.isEmpty()) {
            LOG.warn("chunk {}: deleted its file of {} bytes, which was torn by a crash", id, attributes.size());
            Files.delete(file);
            return;
        }
        chunks++;
        bytes += length.getAsInt();
        Instant sealedAt = attributes.lastModifiedTime().toInstant();
        newest = sealedAt.isAfter(newest) ? sealedAt : newest;
        recent.add(new ChunkEntry(id, length.getAsInt(), sealedAt));
        if (recent.size() >= pruneAt) {
            pruneRecent();
            pruneAt = recent.size() + RECENT_BEFORE_PRUNING;
        }
    }

    private void pruneRecent() {
        recent.removeIf(entry -> entry.sealedAt().plus(AT_RISK).isBefore(newest));
    }

    private void examine(ChunkEntry entry) throws IOException {
        ChunkFiles.Sealed chunk = files.find(entry.id());
        Path path = chunk.path();
        FileChannel file = opener.open(path);
        try {
            ChunkTrailer.read(file, chunk.format(), entry.id());
        } catch (ChunkTrailer.DamagedException e) {
            LOG.warn("deleted a torn chunk: {}", e.getMessage());
            file.close();
            Files.delete(path);
            chunks--;
            bytes -= entry.length();
            return;
        } catch (IOException e) {
            // The error may be temporary, and this may be the last replica. The scrub reports it if it stays
            // unreadable.
            LOG.warn("chunk {} cannot be read and is kept: {}", entry.id(), e.toString());
            file.close();
            return;
        }
        syncer.add(entry.id(), file);
    }
}
