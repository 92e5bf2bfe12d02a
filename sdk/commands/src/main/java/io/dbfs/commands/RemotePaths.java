package io.dbfs.commands;

import io.dbfs.admin.connection.GatewayFailures;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Name;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileType;
import io.dbfs.host.SystemPath;
import io.dbfs.services.client.FileLocation;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.path.FilePath;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds paths of the filesystem by patterns of names. */
public final class RemotePaths {
    private static final int SYMLINKS_MAX = 40;
    private static final FilePath ROOT = new FilePath(List.of());

    private final FilesClient client;

    public RemotePaths(FilesClient client) {
        this.client = client;
    }

    /**
     * Passes on the paths that a pattern matches, as they are found. A pattern without wildcards is passed on even if there is no such file.
     *
     * @throws CommandFailure if the pattern matches nothing
     */
    public void expand(String pattern, Consumer<FilePath> matches) {
        List<String> parts = parts(pattern);
        boolean onlyDirectories = pattern.endsWith("/") || SystemPath.endsWithDots(pattern);
        if (new Expansion(parts, onlyDirectories, matches).from(ROOT, 0, /* afterWildcard= */ false) == 0) {
            throw CommandFailure.failed(Quoting.line(pattern) + ": nothing matches");
        }
    }

    /** Returns the path for a text without wildcards, with "." and ".." resolved. */
    public FilePath resolve(String path) {
        FilePath resolved = ROOT;
        for (String part : parts(path)) {
            resolved = step(resolved, part);
        }
        return resolved;
    }

    private static List<String> parts(String path) {
        if (!path.startsWith("/")) {
            throw new FsException(
                    Errno.EINVAL, "path: '" + Quoting.line(path) + "' (expected: a path that begins with /)");
        }
        return split(path);
    }

    private static List<String> split(String path) {
        return Arrays.stream(path.split("/"))
                .filter(part -> !part.isEmpty() && !part.equals("."))
                .toList();
    }

    private FilePath step(FilePath directory, String name) {
        return name.equals("..") ? parent(withoutLinks(directory)) : entry(directory, name);
    }

    private static FilePath entry(FilePath directory, String name) {
        return directory.resolve(Name.of(ByteText.encode(name).toByteArray()));
    }

    private static FilePath parent(FilePath directory) {
        return directory.isRoot() ? directory : directory.parent();
    }

    /** Returns the path of a directory without symbolic links, as realpath(3) does. */
    private FilePath withoutLinks(FilePath directory) {
        Deque<String> left = new ArrayDeque<>(split(ByteText.decode(directory.toBytes())));
        FilePath real = ROOT;
        for (int links = 0; !left.isEmpty(); ) {
            String name = left.remove();
            FilePath next = name.equals("..") ? parent(real) : entry(real, name);
            FileInfo found = client.stat(next.toBytes(), /* follows= */ false);
            if (found.getType() == FileType.DIRECTORY) {
                real = next;
            } else if (found.getType() != FileType.SYMLINK) {
                throw new FsException(Errno.ENOTDIR, next + " is not a directory");
            } else if (++links > SYMLINKS_MAX) {
                throw new FsException(Errno.ELOOP, directory + ": more than " + SYMLINKS_MAX + " symbolic links");
            } else {
                String target = ByteText.decode(found.getTarget());
                new ArrayDeque<>(split(target)).descendingIterator().forEachRemaining(left::push);
                real = target.startsWith("/") ? ROOT : real;
            }
        }
        return real;
    }

    /** Describes what a path leads to; empty if it leads nowhere. */
    public Optional<FileInfo> find(FileLocation file, boolean follows) {
        try {
            return Optional.of(client.stat(file, follows));
        } catch (StatusRuntimeException e) {
            if (GatewayFailures.isMissing(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Checks that a directory exists.
     *
     * @param remedy the advice if nothing exists at the path
     */
    public void requireDirectory(FilePath path, String remedy) {
        try {
            if (client.stat(path.toBytes(), /* follows= */ true).getType() != FileType.DIRECTORY) {
                throw new FsException(Errno.ENOTDIR, path + " is not a directory");
            }
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                throw new FsException(Errno.ENOENT, path + ": no such directory; " + remedy);
            }
            throw e;
        }
    }

    /** Describes the directory that a path leads to, if it leads to one. */
    public Optional<FileInfo> directory(FilePath path) {
        return find(new FileLocation(path.toBytes(), 0), /* follows= */ true)
                .filter(file -> file.getType() == FileType.DIRECTORY);
    }

    private final class Expansion {
        private final List<String> parts;
        private final boolean onlyDirectories;
        private final Consumer<FilePath> matches;

        Expansion(List<String> parts, boolean onlyDirectories, Consumer<FilePath> matches) {
            this.parts = parts;
            this.onlyDirectories = onlyDirectories;
            this.matches = matches;
        }

        /** Matches the parts from {@code first} on and returns the number of matches. It recurses once for each part with wildcards. */
        long from(FilePath start, int first, boolean afterWildcard) {
            FilePath path = start;
            for (int at = first; at < parts.size(); at++) {
                NamePattern pattern = new NamePattern(parts.get(at));
                if (!pattern.isLiteral()) {
                    return entries(path, pattern, at + 1);
                }
                if (afterWildcard
                        && pattern.name().equals("..")
                        && directory(path).isEmpty()) {
                    return 0;
                }
                path = step(path, pattern.name());
            }
            if (onlyDirectories && directory(path).isEmpty()) {
                if (afterWildcard) {
                    return 0;
                }
                // A missing file fails here with ENOENT.
                FileInfo file = client.stat(path.toBytes(), /* follows= */ true);
                throw new FsException(Errno.ENOTDIR, Quoting.name(file.getPath()) + " is not a directory");
            }
            if (afterWildcard
                    && first < parts.size()
                    && find(new FileLocation(path.toBytes(), 0), /* follows= */ false)
                            .isEmpty()) {
                return 0;
            }
            matches.accept(path);
            return 1;
        }

        private long entries(FilePath path, NamePattern pattern, int next) {
            RemoteTree tree = new RemoteTree(client);
            directory(path).ifPresent(found -> tree.enter(new RemoteTree.Found(TreePath.of(path.toBytes()), found)));
            long count = 0;
            while (!tree.isDone()) {
                Optional<String> name = tree.next()
                        .map(found -> ByteText.decode(found.path().name()))
                        .filter(pattern::matches);
                count += name.isPresent() ? from(entry(path, name.get()), next, /* afterWildcard= */ true) : 0;
            }
            return count;
        }
    }
}
