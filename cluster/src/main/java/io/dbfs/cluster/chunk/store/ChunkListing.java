package io.dbfs.cluster.chunk.store;

import io.dbfs.common.ChunkId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the sealed chunks of a store's directory. */
record ChunkListing(ChunkFiles files) {
    private static final Logger LOG = LoggerFactory.getLogger(ChunkListing.class);

    /** As {@link ChunkStore#scan}. */
    void scan(Consumer<ChunkEntry> visitor) {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(files.root(), Files::isDirectory)) {
            for (Path folder : folders) {
                try (DirectoryStream<Path> content = Files.newDirectoryStream(folder)) {
                    content.forEach(file -> files.sealedIn(file).ifPresent(chunk -> visit(chunk, visitor)));
                }
            }
        } catch (IOException e) {
            throw DiskErrors.of(files, "scan of " + files.root(), e);
        }
    }

    private void visit(ChunkFiles.Sealed chunk, Consumer<ChunkEntry> visitor) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(chunk.path(), BasicFileAttributes.class);
            chunk.lengthInFileOf(attributes.size())
                    .ifPresent(length -> visitor.accept(new ChunkEntry(
                            chunk.id(), length, attributes.lastModifiedTime().toInstant())));
        } catch (NoSuchFileException e) {
            LOG.trace("chunk {} was deleted during a scan", chunk.id());
        } catch (IOException e) {
            throw DiskErrors.of(files, "scan of chunk " + chunk.id(), e);
        }
    }

    /** As {@link ChunkStore#following}: the chunks of the next folder that has any. */
    List<ChunkEntry> following(ChunkId after) {
        Path first = files.folder(after);
        List<Path> folders = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(files.root(), Files::isDirectory)) {
            // Folder names have equal lengths, so they sort in ID order.
            all.forEach(folder -> {
                if (folder.compareTo(first) >= 0) {
                    folders.add(folder);
                }
            });
            folders.sort(Comparator.naturalOrder());
            for (Path folder : folders) {
                List<ChunkEntry> found = following(folder, after);
                if (!found.isEmpty()) {
                    return found;
                }
            }
            return List.of();
        } catch (IOException e) {
            throw DiskErrors.of(files, "scan of " + files.root(), e);
        }
    }

    private List<ChunkEntry> following(Path folder, ChunkId after) throws IOException {
        List<ChunkEntry> found = new ArrayList<>();
        try (DirectoryStream<Path> content = Files.newDirectoryStream(folder)) {
            content.forEach(file -> files.sealedIn(file)
                    .filter(chunk -> Long.compareUnsigned(chunk.id().value(), after.value()) > 0)
                    .ifPresent(chunk -> visit(chunk, found::add)));
        }
        found.sort(ChunkEntry.BY_ID);
        return found;
    }
}
