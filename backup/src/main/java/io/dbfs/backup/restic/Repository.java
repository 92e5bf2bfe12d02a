package io.dbfs.backup.restic;

import com.google.common.collect.Lists;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.gson.Gson;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Progress;
import io.dbfs.proto.BackupRetention;
import io.dbfs.proto.BackupTarget;
import io.dbfs.proto.RepositorySecrets;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A restic repository. Each method runs restic, and fails with a {@code CommandFailure} that gives the cause. */
public final class Repository {
    /** The directory in a restic snapshot that stands for the root of DBFS. A mount point must have this name. */
    public static final String TOP = "dbfs";

    private static final String MANIFEST = "dbfs-settings.json";
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(1);
    private static final Pattern VERSION = Pattern.compile("restic (\\d+)\\.(\\d+)");
    private static final Pattern FILE_ERROR = Pattern.compile("ignoring error for (/" + TOP + ")?");
    private static final int MINOR_VERSION_MIN = 14;
    private static final int MINOR_VERSION_WITHOUT_SCAN = 15;
    private static final int DIFFERENCES_MAX = 10;
    private static final int IDS_PER_COMMAND = 1000;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final RepositoryAccess access;
    private final Cancellation cancellation;
    private final List<String> options;
    private boolean damaged;

    private Repository(RepositoryAccess access, Cancellation cancellation, List<String> options) {
        this.access = access;
        this.cancellation = cancellation;
        this.options = options;
    }

    public static Repository of(BackupTarget target, RepositorySecrets secrets, Cancellation cancellation) {
        return new Repository(
                new RepositoryAccess(target.getRepository(), secrets),
                cancellation,
                List.of("--limit-upload=" + target.getUploadBytesPerSecond() / 1024));
    }

    /** Returns a repository that is only read. It takes no lock, so it works on read-only media and despite the locks of lost hosts. */
    public static Repository readOnly(RepositoryAccess access, Cancellation cancellation) {
        return new Repository(access, cancellation, List.of("--no-lock"));
    }

    /** Whether this host has restic and, if the repository is a directory, that directory. */
    public static boolean isAvailable(String location) {
        return ResticProcess.program().isPresent()
                && (!location.startsWith("/") || Files.exists(Path.of(location, "config")));
    }

    /** What {@link #probe} has found. */
    public enum State {
        MISSING,
        WRONG_PASSWORD,
        USABLE
    }

    public State probe() throws IOException {
        ResticProcess restic = readConfiguration();
        int status = restic.run();
        if (restic.errors.has(ResticErrors.Cause.MISSING)) {
            return State.MISSING;
        }
        if (restic.errors.has(ResticErrors.Cause.PASSWORD)) {
            return State.WRONG_PASSWORD;
        }
        restic.requireSuccess(status);
        return State.USABLE;
    }

    /** Fails within a minute unless the repository can be read. Unless it is read-only, this also removes the locks of dead processes. */
    public void open() throws IOException {
        (options.contains("--no-lock") ? readConfiguration() : promptly("unlock")).complete();
    }

    private ResticProcess readConfiguration() throws IOException {
        return promptly("cat", "config", "--no-lock");
    }

    public void create() throws IOException {
        promptly("init").complete();
    }

    /** Checks that files can be written and deleted, by taking a lock. */
    public void requireWritable() throws IOException {
        promptly("cat", "config").complete();
    }

    /** Returns a command with a timeout, because restic retries an unreachable server for up to 15 minutes. */
    private ResticProcess promptly(String... arguments) throws IOException {
        if (!hasVersion(MINOR_VERSION_MIN)) {
            throw CommandFailure.failed(
                    "the installed restic is too old; install version 0." + MINOR_VERSION_MIN + " or later");
        }
        ResticProcess restic = command(arguments);
        restic.limitTime(RESPONSE_TIMEOUT);
        return restic;
    }

    private boolean hasVersion(int minor) throws IOException {
        Matcher version = VERSION.matcher(command("version").output());
        return version.find() && (!version.group(1).equals("0") || Integer.parseInt(version.group(2)) >= minor);
    }

    public Catalog catalog() throws IOException {
        String json = command(
                        "snapshots", "--json", "--no-lock", "--tag", Catalog.FILES_TAG, "--tag", Catalog.MANIFEST_TAG)
                .output();
        return new Catalog(parse(json, Catalog.Stored[].class));
    }

    /**
     * Saves the selected files of a mount.
     *
     * @param parent the restic snapshot whose unchanged files are not read again; without one, all files are read
     */
    public FilesUpload.Result saveFiles(
            Path mount,
            Selection selection,
            Catalog.Label label,
            Instant time,
            Optional<String> parent,
            Progress.Step step)
            throws IOException {
        List<String> arguments = backupArguments(label, time, Catalog.FILES_TAG);
        arguments.add(parent.map(id -> "--parent=" + id).orElse("--force"));
        if (hasVersion(MINOR_VERSION_WITHOUT_SCAN)) {
            arguments.add("--no-scan");
        }
        arguments.addAll(selection.arguments(mount));
        ResticProcess restic = upload(arguments);
        restic.builder.directory(mount.resolveSibling("").toFile());
        return new FilesUpload(restic, cancellation, mount, step).run();
    }

    /** Completes a backup. The manifest is dated a second earlier, so that {@code restic restore latest} selects the files. */
    public void saveManifest(Path manifest, Catalog.Label label, Instant time, Catalog.Totals totals)
            throws IOException {
        List<String> arguments =
                backupArguments(label, time.minusSeconds(1), Catalog.MANIFEST_TAG + "," + totals.tags());
        arguments.addAll(List.of("--force", "--stdin", "--stdin-filename", MANIFEST));
        ResticProcess restic = upload(arguments);
        restic.builder.redirectInput(manifest.toFile());
        restic.complete();
    }

    private ResticProcess upload(List<String> arguments) {
        ResticProcess restic = command(arguments);
        if (access.location().startsWith("/")) {
            restic.watch(FullDiskWatch.of(new File(access.location())));
        }
        return restic;
    }

    private static List<String> backupArguments(Catalog.Label label, Instant time, String tags) {
        return new ArrayList<>(List.of(
                "backup",
                "--json",
                "--host",
                label.source(),
                "--time",
                TIME.format(time),
                "--tag",
                tags + "," + label.tags()));
    }

    public void fetchManifest(Catalog.Backup backup, Path file) throws IOException {
        ResticProcess restic = command("dump", backup.manifestId(), "/" + MANIFEST);
        restic.builder.redirectOutput(file.toFile());
        restic.complete();
    }

    /**
     * Restores a path with the directories above it into {@link #TOP} below a directory. Other names may be restored as well.
     *
     * @param fileErrors receives "PATH: cause" for each error after which restic has continued
     */
    public void restore(Catalog.Backup backup, String path, Path directory, Consumer<String> fileErrors)
            throws IOException {
        List<String> arguments =
                new ArrayList<>(List.of("restore", backup.filesId(), "--target", directory.toString()));
        if (!path.equals("/")) {
            arguments.add("--include=/" + TOP + Selection.literal(path));
        }
        ResticProcess restic = command(arguments);
        AtomicBoolean hasErrors = new AtomicBoolean();
        restic.onErrorLines(line -> {
            Matcher error = FILE_ERROR.matcher(line);
            if (error.find()) {
                hasErrors.set(true);
                fileErrors.accept(line.substring(error.end()));
            }
        });
        int status = restic.run();
        restic.requireSuccess(hasErrors.get() && restic.errors.has(ResticErrors.Cause.FILE_ERRORS) ? 0 : status);
    }

    /** Returns the first paths that differ between two restic snapshots of files. */
    public List<String> differences(String first, String second) throws IOException {
        List<String> paths = new ArrayList<>();
        ResticProcess restic = command("diff", "--json", "--metadata", first, second);
        restic.onMessages(message -> message.has("path")
                && paths.size() < DIFFERENCES_MAX
                && !message.get("path").getAsString().endsWith("/")
                && paths.add(message.get("path").getAsString().substring(1 + TOP.length())));
        restic.complete();
        return paths;
    }

    /** Checks that every backup has all its data, without reading that data. */
    public void checkStructure() throws IOException {
        check(command("check", "--with-cache"));
    }

    /** Also reads and verifies one of several parts of the data. Parts are numbered from 1. */
    public void checkPart(long part, int parts) throws IOException {
        check(command("check", "--with-cache", "--read-data-subset=" + part + "/" + parts));
    }

    private void check(ResticProcess restic) throws IOException {
        int status = restic.run();
        damaged = status != 0
                && restic.errors.has(ResticErrors.Cause.DAMAGED)
                && !restic.errors.has(ResticErrors.Cause.UNREACHABLE);
        restic.requireSuccess(status);
    }

    /** Whether the last check has failed because of damage. */
    public boolean isDamaged() {
        return damaged;
    }

    /** Reads and verifies the whole repository. */
    public void checkAll() throws IOException {
        check(command("check", "--read-data"));
    }

    /**
     * Deletes the backups of a source that the rules do not keep, and returns whether there were any. Incomplete backups never displace
     * complete ones. A check must precede this, because a backup with an unreadable manifest looks unfinished.
     */
    @CanIgnoreReturnValue
    public boolean expire(String source, BackupRetention rules) throws IOException {
        if (rules.equals(BackupRetention.getDefaultInstance())) {
            return false;
        }
        Catalog catalog = catalog();
        List<Catalog.Backup> backups = catalog.backups(source);
        Set<String> expired = new HashSet<>();
        if (backups.size() > rules.getLast()) {
            expired.addAll(surplus(source, Catalog.MANIFEST_TAG + "," + Catalog.COMPLETE_TAG, rules));
            List<String> incomplete = backups.stream()
                    .filter(backup -> !backup.totals().isComplete())
                    .map(Catalog.Backup::manifestId)
                    .toList();
            if (!incomplete.isEmpty()) {
                surplus(source, Catalog.MANIFEST_TAG, rules).stream()
                        .filter(incomplete::contains)
                        .forEach(expired::add);
            }
        }
        List<String> ids = catalog.expendable(source, expired);
        for (List<String> batch : Lists.partition(ids, IDS_PER_COMMAND)) {
            command(Stream.concat(Stream.of("forget"), batch.stream()).toList()).complete();
        }
        return !ids.isEmpty();
    }

    /** An element of the output of {@code restic forget --json}. */
    private record Group(@Nullable List<Catalog.Stored> remove) {}

    private List<String> surplus(String source, String tags, BackupRetention rules) throws IOException {
        String json = command(
                        "forget",
                        "--dry-run",
                        "--json",
                        "--host",
                        source,
                        "--tag",
                        tags,
                        "--group-by",
                        "host",
                        "--keep-last=" + rules.getLast(),
                        "--keep-daily=" + rules.getDaily(),
                        "--keep-weekly=" + rules.getWeekly(),
                        "--keep-monthly=" + rules.getMonthly())
                .output();
        return parse(json, Group[].class).stream()
                .flatMap(group -> Stream.ofNullable(group.remove()))
                .flatMap(List::stream)
                .map(Catalog.Stored::id)
                .toList();
    }

    /** Frees the space of data that no backup uses. */
    public void prune() throws IOException {
        command("prune").complete();
    }

    /** Deletes only the files that are entirely unused, which needs almost no free space. */
    public void pruneWithoutRepacking() throws IOException {
        command("prune", "--max-repack-size=0", "--max-unused=unlimited").complete();
    }

    private static <T> List<T> parse(String json, Class<T[]> type) {
        T[] elements = new Gson().fromJson(json, type);
        return elements == null ? List.of() : List.of(elements);
    }

    private ResticProcess command(String... arguments) {
        return command(List.of(arguments));
    }

    private ResticProcess command(List<String> arguments) {
        return new ResticProcess(
                access,
                cancellation,
                Stream.concat(options.stream(), arguments.stream()).toList());
    }
}
