package io.dbfs.host;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.InodeId;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import io.dbfs.fuse.MountTable;
import io.dbfs.fuse.mount.MountPoints;
import io.dbfs.natives.LocalFile;
import io.dbfs.natives.LocalStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Translates an absolute or relative path inside a local mount to the path from the root of the system. Any other text
 * is left unchanged.
 */
public final class SystemPath {

    private static final Pattern DOTS = Pattern.compile("(^|/)\\.\\.?/*\\z");

    private SystemPath() {}

    /** Returns the path from the root of the system. Fails for a path in the mount of an export or a snapshot. */
    public static String fromRoot(String text) {
        return translate(text, name -> false, UnaryOperator.identity());
    }

    /**
     * Translates the operand of a file command. Its leading directories are resolved by the kernel, so that it names the same file as it
     * does for any other program. A final "/" is kept, and a final "." or ".." becomes "/.".
     *
     * @param isLiteral whether a name of the operand is no pattern
     * @param escape protects the part of the result that was resolved, including the working directory, from being read as a pattern
     */
    public static String ofOperand(String text, Predicate<String> isLiteral, UnaryOperator<String> escape) {
        String translated = translate(text, isLiteral, escape);
        return endsWithDots(text) && !endsWithDots(translated) ? translated + "/." : translated;
    }

    /** Whether the last name of a path is "." or "..". */
    public static boolean endsWithDots(String path) {
        return DOTS.matcher(path).find();
    }

    private static String translate(String text, Predicate<String> resolves, UnaryOperator<String> escape) {
        Path directory = text.startsWith("/") ? Path.of("/") : LocalPaths.workingDirectory();
        boolean startsOnMount =
                !text.startsWith("/") && MountPoints.ofDbfs(directory).isPresent();
        if (text.isEmpty()
                || (!startsOnMount
                        && MountPoints.ofDbfs(LocalPaths.of(text).normalize()).isEmpty())) {
            return text;
        }
        List<String> names = Arrays.stream(text.split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
        int lastUp = names.lastIndexOf("..");
        int directories = endsWithDots(text) ? names.size() : names.size() - 1;
        int at = 0;
        for (; at < names.size(); at++) {
            Path next = LocalPaths.resolve(directory, names.get(at));
            if (at <= lastUp) {
                directory = realPath(next, text);
            } else if (MountPoints.ofDbfs(directory).isEmpty()) {
                directory = next;
            } else if (at < directories
                    && resolves.test(names.get(at))
                    && Files.exists(next, LinkOption.NOFOLLOW_LINKS)) {
                directory = realPath(next, text);
            } else {
                break;
            }
        }
        Path mountPoint = MountPoints.ofDbfs(directory)
                .orElseThrow(
                        () -> CommandFailure.failed(Quoting.name(text) + ": the path leads out of the DBFS mount"));
        MountTable mounts = MountTable.read();
        requireWholeSystem(mounts, mountPoint, text);
        Optional<String> snapshot = mounts.snapshotAt(mountPoint);
        if (snapshot.isPresent()) {
            throw CommandFailure.failed(Quoting.name(text)
                    + ": is in a mounted snapshot; give the absolute path in DBFS instead, which begins with /.snapshots/"
                    + snapshot.get() + " for this version");
        }
        String root = mounts.rootAt(mountPoint).orElse("/");
        if (root.endsWith("//deleted")) {
            throw CommandFailure.failed(Quoting.name(text) + ": the mounted directory has been deleted");
        }
        String resolved = root
                + LocalPaths.text(directory)
                        .substring(LocalPaths.text(mountPoint).length());
        String path = escape.apply(resolved) + "/" + String.join("/", names.subList(at, names.size()));
        path = path.replaceFirst("^/*", "/").replaceFirst("(?s)(?<=.)/\\z", "");
        return text.endsWith("/") && !path.endsWith("/") ? path + "/" : path;
    }

    /** The mount of an export does not know where its root is in the system, so a translation would name another file. */
    private static void requireWholeSystem(MountTable mounts, Path mountPoint, String operand) {
        Path root = mounts.rootMountOf(mountPoint)
                .orElseThrow(() -> untranslatable(operand, "only a subdirectory of its mount is visible here"));
        try (LocalFile directory =
                LocalFile.directory(ByteText.encode(LocalPaths.text(root)).toByteArray())) {
            // Cached attributes are available even if the daemon hangs. They have no times before the first request.
            LocalStatus cached = directory.cachedStatus();
            LocalStatus status = cached.modified().equals(Instant.EPOCH) ? directory.status() : cached;
            if (status.identity().inode() != InodeId.ROOT.value()) {
                throw untranslatable(operand, "its mount is limited to an export");
            }
        } catch (IOException e) {
            throw untranslatable(operand, "its mount is not accessible (" + e.getMessage() + ")");
        }
    }

    private static CommandFailure untranslatable(String operand, String cause) {
        return CommandFailure.failed(Quoting.name(operand) + ": cannot determine the path in DBFS, because " + cause
                + "; give the absolute path in DBFS instead");
    }

    private static Path realPath(Path path, String operand) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            throw CommandFailure.failed(Quoting.name(operand) + " cannot be resolved: "
                    + CommandError.about(e).line());
        }
    }
}
