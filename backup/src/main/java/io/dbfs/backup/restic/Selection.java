package io.dbfs.backup.restic;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The part of the tree that a target covers. It decides as restic does with the {@link #arguments}, which every run verifies by a count. */
public final class Selection {
    private static final String ANY_DEPTH = "**";
    private static final int ANY_DEPTH_MAX = 3;

    private final List<String> paths;
    private final List<String> patterns;
    private final List<Pattern> exclusions;

    /** The paths are normalized. Fails for an invalid pattern. */
    public Selection(List<String> paths, List<String> excludes) {
        this.paths = paths.stream()
                .distinct()
                .filter(path -> paths.stream().noneMatch(other -> !other.equals(path) && contains(other, path)))
                .toList();
        patterns = excludes.stream().map(Selection::anchored).toList();
        exclusions = patterns.stream().map(Selection::compile).toList();
        for (String path : paths) {
            if (!path.equals(normalize(path)) || !ByteText.encode(path).isValidUtf8()) {
                throw CommandFailure.usage("--path: " + Quoting.name(path) + " (expected: an absolute path in UTF-8)");
            }
            if (!path.equals("/") && isExcluded(path)) {
                throw CommandFailure.usage(
                        "--path: " + Quoting.name(path) + " is excluded; change the path or --exclude");
            }
        }
    }

    /** Returns an absolute path without repeated or final slashes. */
    public static String normalize(String path) {
        return normalize("invalid path", path);
    }

    /** Normalizes the value of an option, which an error names. */
    public static String normalize(String option, String path) {
        List<String> names = names(path);
        if (!path.startsWith("/") || names.contains("..")) {
            throw CommandFailure.usage(option + ": " + Quoting.name(path)
                    + " (expected: an absolute path in DBFS without \"..\", such as /projects)");
        }
        return "/" + String.join("/", names);
    }

    public static List<String> names(String path) {
        return Stream.of(path.split("/", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
    }

    /** Whether a path is a directory itself, or is below it. */
    public static boolean contains(String directory, String path) {
        return directory.equals("/")
                || (path.startsWith(directory)
                        && (path.length() == directory.length() || path.charAt(directory.length()) == '/'));
    }

    private static String anchored(String pattern) {
        List<String> names = names(pattern);
        boolean isValid = !names.isEmpty()
                && !names.contains("..")
                && Collections.frequency(names, ANY_DEPTH) <= ANY_DEPTH_MAX
                && !names.get(names.size() - 1).equals(ANY_DEPTH)
                && !pattern.matches("(?s)!.*|.*[\\[\\\\].*")
                && ByteText.encode(pattern).isValidUtf8();
        if (!isValid) {
            throw CommandFailure.usage("--exclude: " + Quoting.name(pattern)
                    + " (expected: a name or a path with the wildcards *, ? and /**/, such as '*.tmp' or /scratch)");
        }
        return (pattern.startsWith("/") || names.get(0).equals(ANY_DEPTH) ? "/" : "/**/") + String.join("/", names);
    }

    private static Pattern compile(String pattern) {
        StringBuilder regex = new StringBuilder();
        for (String name : names(pattern)) {
            if (name.equals(ANY_DEPTH)) {
                regex.append("(?:/.*)?");
            } else {
                regex.append('/');
                name.codePoints()
                        .forEach(point -> regex.append(
                                switch (point) {
                                    case '*' -> "[^/]*";
                                    case '?' -> "[^/]";
                                    default -> Pattern.quote(Character.toString(point));
                                }));
            }
        }
        return Pattern.compile(regex + "(?:/.*)?", Pattern.DOTALL);
    }

    public List<String> paths() {
        return paths;
    }

    /** Whether a path is in the backup. The directories above the selected ones are. */
    public boolean includes(String path) {
        return paths.stream().anyMatch(top -> contains(path, top) || (contains(top, path) && !isExcluded(path)));
    }

    private boolean isExcluded(String path) {
        return exclusions.stream().anyMatch(pattern -> pattern.matcher(path).matches());
    }

    /** Returns the arguments for a restic whose working directory contains the mount point. Patterns apply to local absolute paths. */
    List<String> arguments(Path mount) {
        return Stream.concat(
                        patterns.stream()
                                .flatMap(Selection::variants)
                                .distinct()
                                .map(pattern -> "--exclude=" + literal(mount.toString()) + pattern),
                        paths.stream().map(path -> Repository.TOP + path))
                .toList();
    }

    /** If a pattern has several wildcards for directories, restic does not let each of them match nothing. */
    private static Stream<String> variants(String pattern) {
        int at = pattern.indexOf("/**/");
        if (at < 0) {
            return Stream.of(pattern);
        }
        String head = pattern.substring(0, at);
        return variants(pattern.substring(at + "/**".length()))
                .flatMap(tail -> Stream.of(head + "/**" + tail, head + tail));
    }

    /** Returns a pattern that matches a path. A byte that is not UTF-8 cannot be passed to a program, and becomes a wildcard. */
    static String literal(String path) {
        return path.replaceAll("[*?\\[\\\\]", "\\\\$0").replaceAll("\\p{Cs}", "?");
    }
}
