package io.dbfs.test.thrasher;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongToIntFunction;
import java.util.stream.IntStream;

/**
 * The states that a directory tree may be in.
 *
 * @param versions the tree after each call, oldest first; a write may also have taken effect in part
 * @param oldest the index of the oldest version whose names are acceptable
 * @param oldestContents returns that index for the contents of a file; if empty, all files must be from one version
 * @param unspecified files that must be readable, but may have any contents
 */
record Expectation(List<Tree> versions, int oldest, Optional<LongToIntFunction> oldestContents, Set<Long> unspecified) {
    /** Expects one point in time. */
    static Expectation oneOf(List<Tree> versions) {
        return new Expectation(List.copyOf(versions), 0, Optional.empty(), Set.of());
    }

    /** Also accepts files from different points in time. */
    Expectation fileByFile() {
        return oldestContents.isPresent()
                ? this
                : new Expectation(versions, oldest, Optional.of(file -> oldest), unspecified);
    }

    /**
     * Returns the observed tree with the IDs of the model.
     *
     * @param reportedLost the paths whose contents the system has reported as lost
     * @throws AssertionError if the tree is not acceptable
     */
    Tree match(String subject, Tree observed, Set<String> reportedLost) {
        List<String> layout = observed.layout();
        List<String> closest = List.of();
        for (int index = versions.size() - 1; index >= oldest; index--) {
            Tree candidate = versions.get(index);
            if (!candidate.layout().equals(layout)) {
                continue;
            }
            List<String> wrong = new ArrayList<>();
            Map<Long, ByteString> contents = new HashMap<>();
            for (String path : observed.files()) {
                contents.put(candidate.id(path), observed.read(path));
                if (!reportedLost.contains(path) && !accepts(index, candidate.id(path), observed.read(path))) {
                    wrong.add(path + " (inode " + observed.id(path) + ") "
                            + difference(candidate.read(path), observed.read(path)));
                }
            }
            if (wrong.isEmpty()) {
                return new Tree(candidate.names(), contents);
            }
            closest = closest.isEmpty() || wrong.size() < closest.size() ? wrong : closest;
        }
        throw new AssertionError(subject + " is in none of " + (versions.size() - oldest) + " acceptable states: "
                + (closest.isEmpty()
                        ? "it has the names " + layout + " (expected: "
                                + versions.get(oldest).layout() + " to "
                                + versions.get(versions.size() - 1).layout() + ")"
                        : String.join("; ", closest)));
    }

    private boolean accepts(int index, long file, ByteString data) {
        return oldestContents.isPresent() ? acceptsContents(file, data) : isAt(index, oldest, file, data);
    }

    /** Whether a file may have these contents, regardless of the other files. */
    boolean acceptsContents(long file, ByteString data) {
        int first = oldestContents.map(of -> of.applyAsInt(file)).orElse(oldest);
        return unspecified.contains(file)
                || (data.isEmpty() && !versions.get(first).contents().containsKey(file))
                || IntStream.range(first, versions.size()).anyMatch(index -> isAt(index, first, file, data));
    }

    private boolean isAt(int index, int first, long file, ByteString data) {
        ByteString after = versions.get(index).contents().get(file);
        ByteString before = versions.get(Math.max(first, index - 1)).contents().get(file);
        if (after == null || after.equals(data)) {
            return after != null;
        }
        if (before == null || before.equals(after)) {
            return false;
        }
        int written = Arrays.mismatch(after.toByteArray(), data.toByteArray());
        return data.equals(Tree.written(before, 0, after.substring(0, written)));
    }

    static String difference(ByteString expected, ByteString actual) {
        int offset = Arrays.mismatch(expected.toByteArray(), actual.toByteArray());
        return "has " + actual.size() + " bytes with " + excerpt(actual, offset) + " at offset " + offset
                + " (expected: " + expected.size() + " bytes with " + excerpt(expected, offset) + ")";
    }

    private static String excerpt(ByteString data, int offset) {
        return "'"
                + data.substring(offset, Math.min(data.size(), offset + 32))
                        .toStringUtf8()
                        .replace('\0', '_') + "'";
    }
}
