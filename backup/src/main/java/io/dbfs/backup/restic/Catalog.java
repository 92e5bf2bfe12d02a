package io.dbfs.backup.restic;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.Quoting;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The backups in a repository. A backup consists of two restic snapshots with the same {@link Label}: that of the files, and then
 * that of the manifest. Files without a manifest are the remains of an unfinished run. Nothing is rewritten to mark a backup as
 * complete, so this also works in an append-only repository.
 */
public final class Catalog {
    static final String FILES_TAG = "dbfs-files";
    static final String MANIFEST_TAG = "dbfs-settings";
    static final String COMPLETE_TAG = "complete";
    private static final String PRIVILEGED_TAG = "privileged";
    private static final int SHORT_ID_LENGTH = 8;

    /**
     * Identifies a backup, even after {@code restic copy} has changed the IDs.
     *
     * @param source names the system and its target, and is restic's host name
     * @param number orders the backups of a source, independently of clocks
     */
    public record Label(String source, long number, long run) {
        String tags() {
            return "number=" + number + ",run=" + run;
        }
    }

    /**
     * The totals of a backup.
     *
     * @param files the number of names of regular files
     * @param privileged whether only root can restore some of its devices or extended attributes
     */
    public record Totals(long files, long bytes, long unreadable, boolean privileged) {
        public boolean isComplete() {
            return unreadable == 0;
        }

        String tags() {
            return "files=" + files + ",bytes=" + bytes + ","
                    + (isComplete() ? COMPLETE_TAG : "unreadable=" + unreadable)
                    + (privileged ? "," + PRIVILEGED_TAG : "");
        }
    }

    /** A backup, with the IDs of its two restic snapshots. */
    public record Backup(String filesId, String manifestId, Label label, Instant time, Totals totals) {
        public String id() {
            return shortId(filesId);
        }
    }

    /** An element of the output of {@code restic snapshots --json}. */
    record Stored(String id, String time, String tree, String hostname, List<String> tags) {
        Label label() {
            return new Label(hostname, value("number="), value("run="));
        }

        long value(String prefix) {
            return tags.stream()
                    .filter(tag -> tag.matches(prefix + "-?\\d+"))
                    .mapToLong(tag -> Long.parseLong(tag.substring(prefix.length())))
                    .findFirst()
                    .orElse(0);
        }
    }

    private final List<Stored> files;
    private final Map<Label, Stored> manifests = new HashMap<>();

    Catalog(List<Stored> snapshots) {
        files = snapshots.stream()
                .filter(stored -> stored.tags().contains(FILES_TAG))
                .sorted(Comparator.comparing(Stored::hostname)
                        .thenComparingLong(stored -> stored.label().number()))
                .toList();
        snapshots.stream()
                .filter(stored -> stored.tags().contains(MANIFEST_TAG))
                .forEach(stored -> manifests.put(stored.label(), stored));
    }

    static String shortId(String id) {
        return id.substring(0, SHORT_ID_LENGTH);
    }

    /** Returns the name under which a system stores the backups of one of its targets. */
    public static String source(String systemId, String target) {
        return "dbfs-" + systemId.substring(0, Math.min(systemId.length(), SHORT_ID_LENGTH)) + "-" + target;
    }

    /** Returns all backups by source, oldest first. */
    public List<Backup> backups() {
        List<Backup> backups = new ArrayList<>();
        for (Stored stored : files) {
            Stored manifest = manifests.get(stored.label());
            if (manifest != null) {
                backups.add(new Backup(
                        stored.id(),
                        manifest.id(),
                        stored.label(),
                        OffsetDateTime.parse(stored.time()).toInstant(),
                        new Totals(
                                manifest.value("files="),
                                manifest.value("bytes="),
                                manifest.value("unreadable="),
                                manifest.tags().contains(PRIVILEGED_TAG))));
            }
        }
        return backups;
    }

    public List<Backup> backups(String source) {
        return backups().stream()
                .filter(backup -> backup.label().source().equals(source))
                .toList();
    }

    /** Returns the backup whose ID begins with this text. */
    public Backup find(String id) {
        List<Backup> found = backups().stream()
                .filter(backup -> !id.isEmpty() && backup.filesId().startsWith(id))
                .toList();
        if (found.size() != 1) {
            throw CommandFailure.failed((found.isEmpty() ? "no" : "more than one") + " content backup has the ID "
                    + Quoting.name(id) + "; see: dbfs backup contents list TARGET");
        }
        return found.get(0);
    }

    /** Returns the newest complete backup of the preferred source or, if that has no backup, of the only source. */
    public Backup newest(Optional<String> preferred) {
        List<Backup> candidates =
                preferred.map(this::backups).filter(own -> !own.isEmpty()).orElseGet(this::backups);
        if (candidates.stream()
                        .map(backup -> backup.label().source())
                        .distinct()
                        .count()
                > 1) {
            throw CommandFailure.usage(
                    "the repository has backups of several systems or targets; choose one with --backup ID (see: dbfs backup contents list TARGET)");
        }
        return candidates.stream()
                .filter(backup -> backup.totals().isComplete())
                .reduce((older, newer) -> newer)
                .orElseThrow(
                        () -> CommandFailure.failed(
                                candidates.isEmpty()
                                        ? "the repository has no content backup; create one with: dbfs backup run NAME"
                                        : "the repository has only incomplete backups; choose one with --backup ID (see: dbfs backup contents list TARGET)"));
    }

    /** Returns the restic snapshot with which the next backup of a source compares its files. It may be unfinished. */
    public Optional<String> parent(String source) {
        return ofSource(files, source).reduce((older, newer) -> newer).map(Stored::id);
    }

    public long nextNumber(String source) {
        return 1
                + ofSource(files, source)
                        .mapToLong(stored -> stored.label().number())
                        .max()
                        .orElse(0);
    }

    /** Whether two restic snapshots of files have identical contents and attributes. */
    public boolean areIdentical(String first, String second) {
        List<String> trees = files.stream()
                .filter(stored -> stored.id().startsWith(first) || stored.id().startsWith(second))
                .map(Stored::tree)
                .toList();
        return trees.size() == 2 && trees.get(0).equals(trees.get(1));
    }

    /**
     * Returns the restic snapshots to delete: the backups with these manifests, and the halves of backups that a later one has
     * superseded. The newest backup and the newest complete one always stay.
     */
    List<String> expendable(String source, Set<String> expiredManifests) {
        List<Backup> own = backups(source);
        long newest = own.isEmpty() ? 0 : own.get(own.size() - 1).label().number();
        Set<Label> kept = own.stream()
                .filter(backup -> !expiredManifests.contains(backup.manifestId()))
                .map(Backup::label)
                .collect(Collectors.toCollection(HashSet::new));
        own.stream()
                .filter(backup -> backup.totals().isComplete())
                .reduce((older, newer) -> newer)
                .ifPresent(backup -> kept.add(backup.label()));
        return Stream.concat(ofSource(files, source), ofSource(manifests.values(), source))
                .filter(stored -> stored.label().number() < newest && !kept.contains(stored.label()))
                .map(Stored::id)
                .toList();
    }

    private static Stream<Stored> ofSource(Collection<Stored> snapshots, String source) {
        return snapshots.stream().filter(stored -> stored.hostname().equals(source));
    }
}
