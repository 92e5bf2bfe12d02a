package io.dbfs.backup.restore;

import io.dbfs.common.AbsolutePaths;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A table in the staging directory, which survives the process and needs no memory. Each value is the target of a symbolic link. */
record StagedTable(Inodes inodes, InodeId staging, String name) {
    /** A character takes up to three bytes. */
    static final int CHARACTERS_MAX = AbsolutePaths.BYTES_MAX / 3;

    void put(long key, String value) {
        inodes.writeText(inodes.makeDirectories(staging, List.of(name)), String.valueOf(key), value);
    }

    Optional<String> get(long key) {
        return inodes.readText(staging, List.of(name, String.valueOf(key)));
    }

    /** Returns the values of the consecutive keys from 0 on. */
    Stream<String> values() {
        return LongStream.iterate(0, key -> key + 1)
                .mapToObj(this::get)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow);
    }

    void clear() {
        inodes.deleteTree(staging, Name.of(name));
    }
}
