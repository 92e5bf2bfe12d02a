package io.dbfs.cluster.chunk.store;

import io.dbfs.common.ChunkId;
import io.dbfs.common.DataDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Paths of chunk files under a store's root: {@code <folder>/<id>} with the suffix of their {@link ChunkFormat}, or
 * {@code <folder>/<id>.new} until sealed.
 *
 * <p>A folder holds 4096 consecutive ids rather than ids of one hash, so that chunks written together share a folder and one
 * fsync of it makes all their names durable.
 */
record ChunkFiles(Path root) {
    private static final int IDS_PER_FOLDER_BITS = 12;
    private static final int FOLDER_DIGITS = 13;
    private static final String UNSEALED_SUFFIX = ".new";

    /** Returns false if the data directory around the store has disappeared as well. */
    boolean isMounted() {
        return Files.isDirectory(root) || Files.exists(root.resolveSibling(DataDirectory.LOCK_FILE));
    }

    Path folder(ChunkId id) {
        return root.resolve(HexFormat.of().toHexDigits(id.value() >>> IDS_PER_FOLDER_BITS, FOLDER_DIGITS));
    }

    /** Returns the position of a chunk among the IDs of its folder. */
    static int positionInFolder(ChunkId id) {
        return (int) (id.value() & ((1 << IDS_PER_FOLDER_BITS) - 1));
    }

    Path sealed(ChunkId id, ChunkFormat format) {
        return folder(id).resolve(id + format.suffix());
    }

    /** The file of a sealed chunk, of whichever format; that of the newest one if there is none. */
    Sealed find(ChunkId id) {
        Sealed old = new Sealed(id, ChunkFormat.BLOCKS, sealed(id, ChunkFormat.BLOCKS));
        Sealed newest = new Sealed(id, ChunkFormat.PAGES, sealed(id, ChunkFormat.PAGES));
        return !Files.exists(newest.path()) && Files.exists(old.path()) ? old : newest;
    }

    Path unsealed(ChunkId id) {
        return folder(id).resolve(id + UNSEALED_SUFFIX);
    }

    static boolean isUnsealed(Path file) {
        return file.getFileName().toString().endsWith(UNSEALED_SUFFIX);
    }

    /** The chunk in this file; empty if it is not the file of a sealed one. */
    Optional<Sealed> sealedIn(Path file) {
        String name = file.getFileName().toString();
        int dot = name.indexOf('.');
        for (ChunkFormat format : ChunkFormat.values()) {
            if (dot > 0 && name.substring(dot).equals(format.suffix())) {
                return idOf(name.substring(0, dot))
                        .map(id -> new Sealed(id, format, file))
                        .filter(chunk -> sealed(chunk.id(), format).equals(file));
            }
        }
        return Optional.empty();
    }

    private static Optional<ChunkId> idOf(String digits) {
        try {
            return Optional.of(new ChunkId(Long.parseUnsignedLong(digits, 16)));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** The file of a sealed chunk. */
    record Sealed(ChunkId id, ChunkFormat format, Path path) {
        /** Length of the chunk in a file of that size; empty if no chunk has a file of that size. */
        OptionalInt lengthInFileOf(long fileBytes) {
            return format.lengthInFileOf(fileBytes);
        }
    }
}
