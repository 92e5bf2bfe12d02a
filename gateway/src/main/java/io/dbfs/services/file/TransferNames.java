package io.dbfs.services.file;

import io.dbfs.client.snapshot.DirectoryWalk.Child;
import io.dbfs.common.Attributes;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.References;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * Names the files of transfers. The first file is named after the transfer's ID, and those that later gateways create
 * are named ID.1 and so on; the last one is current. Names are never reused, so a superseded gateway finds either its
 * own file or none. Thread-safe.
 */
final class TransferNames {
    private static final char SEPARATOR = '.';
    private static final BinaryOperator<Name> LAST =
            BinaryOperator.maxBy(Comparator.comparingInt(TransferNames::count));

    private final FileStore files;

    TransferNames(FileStore files) {
        this.files = files;
    }

    /** The last name of each transfer. */
    Collection<Name> all() {
        return after("");
    }

    /** Returns the last name of each transfer whose id is greater than {@code id}, in the order of the ids. */
    Collection<Name> after(String id) {
        NavigableMap<String, Name> last = new TreeMap<>();
        Listing.names(files.fileSystem(), InodeId.TRANSFERS).forEach(name -> last.merge(id(name), name, LAST));
        return last.tailMap(id, false).values();
    }

    /** Returns the number of transfers whose files belong to a user. */
    int countOf(int uid) {
        Attributes directory = files.fileSystem().getAttributes(Caller.ROOT, InodeId.TRANSFERS, Optional.empty());
        TreeCursor entries = new TreeCursor(files.fileSystem(), new FilePath(List.of()), directory, 0);
        Set<String> ids = new HashSet<>();
        for (Optional<Child> next = entries.next(); next.isPresent(); next = entries.next()) {
            if (next.get().attributes().uid() == uid) {
                ids.add(id(next.get().name()));
            }
        }
        return ids.size();
    }

    /** The last name of a transfer; ENOENT if there is none. */
    Name find(String id) {
        return all().stream().filter(name -> id(name).equals(id)).findFirst().orElseThrow(() -> unknown(id));
    }

    /** The file of this name, if it exists. */
    Optional<Attributes> lookup(Name name, References references) {
        return files.paths().lookup(InodeId.TRANSFERS, name, references);
    }

    /** The name of the file that replaces this one. */
    static Name next(Name name) {
        return Name.of(id(name) + SEPARATOR + (count(name) + 1));
    }

    static String id(Name name) {
        String text = name.toString();
        int end = text.indexOf(SEPARATOR);
        return end < 0 ? text : text.substring(0, end);
    }

    private static int count(Name name) {
        String text = name.toString();
        int end = text.indexOf(SEPARATOR);
        return end < 0 ? 0 : Integer.parseInt(text.substring(end + 1));
    }

    static FsException unknown(String id) {
        return new FsException(Errno.ENOENT, "no transfer " + id + ": it was completed or cancelled, or has expired");
    }
}
