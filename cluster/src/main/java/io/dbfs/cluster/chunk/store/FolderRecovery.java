package io.dbfs.cluster.chunk.store;

import io.dbfs.common.ChunkId;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers one folder of a store after a crash: deletes unfinished and torn files, and lists the others.
 *
 * <p>Only chunks sealed shortly before the store's last change can be torn, because older ones were durable long before the
 * crash; so only those are opened. A torn block in a file with a valid trailer is detected by its checksum when it is read,
 * or before a sync of the chunk is acknowledged. Thread-safe.
 */
final class FolderRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(FolderRecovery.class);
    private static final Duration AT_RISK = Duration.ofMinutes(10);

    private final ChunkFiles files;
    private final ChunkSyncer syncer;
    private final Opener opener;
    /** The chunks of each folder that may have a torn block, by position. A published set is not modified. */
    private final Map<Path, BitSet> atRisk = new ConcurrentHashMap<>();

    /** Opens the file of a chunk for reading and syncing. */
    interface Opener {
        FileChannel open(Path file) throws IOException;
    }

    FolderRecovery(ChunkFiles files, ChunkSyncer syncer) {
        this(files, syncer, file -> FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE));
    }

    FolderRecovery(ChunkFiles files, ChunkSyncer syncer, Opener opener) {
        this.files = files;
        this.syncer = syncer;
        this.opener = opener;
    }

    /**
     * Returns the chunks that remain. Those that may not be durable are queued for a sync.
     *
     * @param lastChange when the store last changed before this start
     */
    List<ChunkEntry> recover(Path folder, Instant lastChange) throws IOException {
        List<ChunkEntry> found = new ArrayList<>();
        try (DirectoryStream<Path> content = Files.newDirectoryStream(folder)) {
            for (Path file : content) {
                Optional<ChunkFiles.Sealed> chunk = files.sealedIn(file);
                if (chunk.isPresent()) {
                    describe(chunk.get()).ifPresent(found::add);
                } else if (ChunkFiles.isUnsealed(file)) {
                    Files.delete(file);
                }
            }
        }
        List<ChunkEntry> intact = new ArrayList<>();
        BitSet recent = new BitSet();
        for (ChunkEntry entry : found) {
            if (entry.sealedAt().plus(AT_RISK).isBefore(lastChange)) {
                intact.add(entry);
            } else if (examine(entry.id())) {
                intact.add(entry);
                recent.set(ChunkFiles.positionInFolder(entry.id()));
            }
        }
        if (!recent.isEmpty()) {
            atRisk.put(folder, recent);
        }
        return intact;
    }

    /** Returns whether a chunk of a recovered folder was sealed so late that a power loss may have torn it. */
    boolean mayBeTorn(ChunkId id) {
        BitSet recent = atRisk.get(files.folder(id));
        return recent != null && recent.get(ChunkFiles.positionInFolder(id));
    }

    /** Records that a chunk is intact, so that later syncs do not read it again. */
    void verified(ChunkId id) {
        atRisk.computeIfPresent(files.folder(id), (folder, recent) -> {
            BitSet rest = (BitSet) recent.clone();
            rest.clear(ChunkFiles.positionInFolder(id));
            return rest.isEmpty() ? null : rest;
        });
    }

    private Optional<ChunkEntry> describe(ChunkFiles.Sealed chunk) throws IOException {
        ChunkId id = chunk.id();
        Path file = chunk.path();
        if (!files.find(id).path().equals(file)) {
            // The file was replaced by one of a newer format, and the process stopped before deleting it.
            Files.delete(file);
            return Optional.empty();
        }
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        OptionalInt length = chunk.lengthInFileOf(attributes.size());
        if (length.isEmpty()) {
            LOG.warn("chunk {}: deleted its file of {} bytes, which was torn by a crash", id, attributes.size());
            Files.delete(file);
            return Optional.empty();
        }
        return Optional.of(new ChunkEntry(
                id, length.getAsInt(), attributes.lastModifiedTime().toInstant()));
    }

    /** Returns whether the chunk is kept. */
    private boolean examine(ChunkId id) throws IOException {
        ChunkFiles.Sealed chunk = files.find(id);
        FileChannel file = opener.open(chunk.path());
        try {
            ChunkTrailer.read(file, chunk.format(), id);
        } catch (ChunkTrailer.DamagedException e) {
            LOG.warn("deleted a torn chunk: {}", e.getMessage());
            file.close();
            Files.delete(chunk.path());
            return false;
        } catch (IOException e) {
            // The error may be temporary, and this may be the last replica. The scrub reports it if it stays
            // unreadable.
            LOG.warn("chunk {} cannot be read and is kept: {}", id, e.toString());
            file.close();
            return true;
        }
        syncer.add(id, file);
        return true;
    }
}
