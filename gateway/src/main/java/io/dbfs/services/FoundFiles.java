package io.dbfs.services;

import com.google.protobuf.ByteString;
import io.dbfs.common.Attributes;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.OwnerIndex.Place;
import io.dbfs.files.FileInfo;
import io.dbfs.proto.FoundName;
import io.dbfs.services.file.FileEntry;
import io.dbfs.services.file.Messages;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.PathWalker;
import io.dbfs.services.path.References;
import io.dbfs.services.path.VisiblePaths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Returns the current attributes of the names that the index has found, omitting those that were deleted or that the
 * user cannot see. Used by one thread at a time.
 */
final class FoundFiles {
    private final FileSystem fileSystem;
    private final PathWalker walker;
    private final VisiblePaths paths;
    private final Predicate<Attributes> condition;

    /** @param condition which of the files the user may find */
    FoundFiles(FileSystem fileSystem, PathWalker walker, VisiblePaths paths, Predicate<Attributes> condition) {
        this.condition = condition;
        this.fileSystem = fileSystem;
        this.walker = walker;
        this.paths = paths;
    }

    /**
     * Descriptions of files.
     *
     * @param bytes their serialized size
     * @param names the number of leading names that they cover, including those that were left out
     */
    record Described(List<FileInfo> files, int bytes, int names) {}

    /** Describes names until all are done or their size has reached {@code bytesMax}. */
    Described describe(List<FoundName> names, int bytesMax) {
        Map<InodeId, Place> places = places(names);
        Set<InodeId> directories = new HashSet<>();
        names.forEach(name -> directories.add(new InodeId(name.getDirectory())));
        places.values().forEach(place -> directories.add(place.parent()));
        paths.load(directories);
        List<FileInfo> files = new ArrayList<>();
        int bytes = 0;
        int done = 0;
        try (References references = new References(fileSystem)) {
            for (; done < names.size() && bytes < bytesMax; done++) {
                FoundName name = names.get(done);
                Place place = places.get(inode(name));
                if (place != null && condition.test(place.inode())) {
                    Optional<FileInfo> file = path(name, place, references)
                            .map(path -> Messages.of(new FileEntry(path, place.inode(), ByteString.EMPTY, Map.of())));
                    file.ifPresent(files::add);
                    bytes += file.map(FileInfo::getSerializedSize).orElse(0);
                }
            }
        }
        return new Described(files, bytes, done);
    }

    private Map<InodeId, Place> places(List<FoundName> names) {
        Set<InodeId> inodes = names.stream().map(FoundFiles::inode).collect(Collectors.toSet());
        Map<InodeId, Place> places = new HashMap<>();
        if (!inodes.isEmpty()) {
            fileSystem
                    .owners()
                    .places(inodes)
                    .forEach(place -> places.put(place.inode().inode(), place));
        }
        return places;
    }

    private static InodeId inode(FoundName found) {
        return new InodeId(found.getInode().getId());
    }

    private Optional<FilePath> path(FoundName found, Place place, References references) {
        Name name = Name.of(found.getName().toByteArray());
        if (hasOneName(place.inode())) {
            // The file may have moved to another directory. A renamed file will be found under its new name.
            return place.name().filter(name::equals).flatMap(same -> paths.entry(place.parent(), same));
        }
        InodeId directory = new InodeId(found.getDirectory());
        return paths.entry(directory, name)
                .filter(path -> walker.lookup(directory, name, references)
                        .filter(entry -> entry.inode().equals(place.inode().inode()))
                        .isPresent());
    }

    private static boolean hasOneName(Attributes inode) {
        return inode.type() == InodeType.DIRECTORY || inode.linkCount() <= 1;
    }
}
