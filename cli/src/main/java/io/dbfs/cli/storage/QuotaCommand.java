package io.dbfs.cli.storage;

import com.google.gson.JsonObject;
import io.dbfs.admin.connection.UsageAge;
import io.dbfs.admin.json.JsonText;
import io.dbfs.admin.tree.QuotaAdmin;
import io.dbfs.admin.tree.QuotaView;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.NameOutput;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.cli.base.SystemFlags;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.Quoting;
import io.dbfs.host.LocalPaths;
import io.dbfs.host.SystemFinder;
import io.dbfs.host.SystemPath;
import io.dbfs.host.UserIds;
import io.dbfs.proto.QuotaSubject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs quota}. */
@Command(
        name = "quota",
        description = {
            "Limits the space and the number of files of directories, users and groups.",
            "Operations that would exceed a quota fail with EDQUOT. Deleting, truncating and overwriting in place always work, but a program that truncates a file and writes it again needs room for the new data.",
            "Space is counted once, without replicas, holes and snapshots. A file with several hard links counts under only one of its names."
        },
        footer = {"dbfs quota set /projects --bytes 100G", "dbfs quota list"})
final class QuotaCommand extends BaseCommand {
    private static final String UNLIMITED = "unlimited";
    private static final int OWNERS_MAX = 10_000;

    /** Selects the subject of a quota and its system. */
    static final class Subject extends SystemFlags {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "DIR",
                description =
                        PathArgument.DESCRIPTION + " With --user or --group, a mount point that selects the system.")
        private @Nullable String path;

        @Option(
                names = "--user",
                paramLabel = "USER",
                description = "A user of this host or a user ID, instead of a directory.")
        private @Nullable String user;

        @Option(
                names = "--group",
                paramLabel = "GROUP",
                description = "A group of this host or a group ID, instead of a directory.")
        private @Nullable String group;

        @Override
        protected @Nullable Path directory() {
            if (path == null) {
                return null;
            }
            Path local = LocalPaths.of(path).normalize();
            return user != null || group != null || SystemFinder.isInMount(local) ? local : null;
        }

        QuotaSubject find() throws IOException {
            if (path != null && user == null && group == null) {
                return admin().quotas().directory(SystemPath.fromRoot(path));
            } else if (path != null
                    && !SystemFinder.isInMount(LocalPaths.of(path).normalize())) {
                throw CommandFailure.usage(path + ": not a mount point of this user; the quota of a user or group"
                        + " applies to the whole filesystem, so omit the directory");
            } else if (user != null && group == null) {
                return QuotaAdmin.owner(QuotaSubject.Kind.USER, UserIds.of("--user", user));
            } else if (user == null && group != null) {
                return QuotaAdmin.owner(QuotaSubject.Kind.GROUP, UserIds.ofGroup("--group", group));
            }
            throw CommandFailure.usage("give a directory, or one of --user and --group");
        }
    }

    @Command(
            name = "set",
            description = {
                "Sets the limits of a directory, a user or a group.",
                "A limit that is not given stays as it is. Directory quotas may be nested, and all quotas of a file apply."
            },
            footer = {"dbfs quota set /projects --bytes 100G --inodes 1000000", "dbfs quota set --user 1000 --bytes 10G"
            })
    void set(
            @Mixin Output.Document output,
            @Mixin Subject subject,
            @Option(
                            names = "--bytes",
                            paramLabel = "SIZE",
                            description = "The space that the files may use, such as 100G, or `unlimited`.")
                    @Nullable
                    String bytes,
            @Option(
                            names = "--inodes",
                            paramLabel = "N",
                            description = "The number of files, directories and other entries, or `unlimited`.")
                    @Nullable
                    String inodes)
            throws IOException {
        if (bytes == null && inodes == null) {
            throw CommandFailure.usage("give a limit with --bytes or --inodes");
        }
        OptionalLong byteLimit = limit("--bytes", bytes, Quantities::bytes, "a size above 0, such as 100G");
        OptionalLong inodeLimit = limit("--inodes", inodes, QuotaCommand::number, "a number above 0");
        QuotaSubject found = subject.find();
        QuotaAdmin.Changed changed = subject.admin().quotas().set(found, byteLimit, inodeLimit);
        output.print(changed, table(List.of(changed.quota())));
        if (changed.quota().fullness().orElse(0) > 1) {
            err().println(
                            "warning: the quota is already exceeded; the existing files are kept, but nothing can be added");
        }
        warn("these mounts run an earlier release and ignore quotas until they are upgraded", changed.ignoringMounts());
        warn("these mounts have not confirmed the quota yet", changed.unconfirmedMounts());
    }

    private static Optional<Long> number(String text) {
        return text.matches("\\d{1,18}") ? Optional.of(Long.valueOf(text)) : Optional.empty();
    }

    private static OptionalLong limit(
            String option, @Nullable String text, Function<String, Optional<Long>> parser, String expected) {
        if (text == null) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(
                text.equalsIgnoreCase(UNLIMITED)
                        ? 0
                        : parser.apply(text)
                                .filter(value -> value > 0)
                                .orElseThrow(
                                        () -> ArgumentChecks.invalid(option, text, expected + ", or " + UNLIMITED)));
    }

    private void warn(String problem, List<String> mounts) {
        if (!mounts.isEmpty()) {
            err().println(Quoting.line("warning: " + problem + ": " + String.join(", ", mounts)));
        }
    }

    @Command(
            name = "get",
            description = {
                "Shows the usage and the limits of a directory, a user or a group.",
                "A directory is followed by the quotas of the directories above it, which limit it too."
            },
            footer = "dbfs quota get /projects")
    void get(@Mixin Output.Document output, @Mixin Subject subject) throws IOException {
        QuotaSubject found = subject.find();
        QuotaAdmin admin = subject.admin().quotas();
        QuotaView quota = admin.get(found);
        List<QuotaView> above = admin.above(quota);
        JsonObject json = JsonText.tree(quota).getAsJsonObject();
        json.add("above", JsonText.tree(above));
        output.print(json, table(Stream.concat(Stream.of(quota), above.stream()).toList()));
    }

    @Command(
            name = "list",
            description = "Lists all quotas with their usage.",
            footer = {"dbfs quota list", "dbfs quota list --users"})
    void list(
            @Mixin SystemOptions system,
            @Mixin Output.Document output,
            @Option(
                            names = "--users",
                            description = "List the users by their usage instead, also those without a quota.")
                    boolean users,
            @Option(
                            names = "--groups",
                            description = "List the groups by their usage instead, also those without a quota.")
                    boolean groups) {
        QuotaAdmin admin = system.admin().quotas();
        List<QuotaView> quotas = new ArrayList<>(users || groups ? List.of() : admin.list(UsageAge.CURRENT));
        if (users) {
            quotas.addAll(admin.owners(QuotaSubject.Kind.USER, OWNERS_MAX, UsageAge.CURRENT)
                    .owners());
        }
        if (groups) {
            quotas.addAll(admin.owners(QuotaSubject.Kind.GROUP, OWNERS_MAX, UsageAge.CURRENT)
                    .owners());
        }
        output.print(
                quotas,
                quotas.isEmpty() ? "There are no quotas. To set one, see: dbfs quota set --help\n" : table(quotas));
    }

    @Command(
            name = "remove",
            description = "Removes the quota of a directory, a user or a group.",
            footer = "dbfs quota remove /projects")
    void remove(@Mixin Output.Document output, @Mixin Subject subject) throws IOException {
        QuotaSubject found = subject.find();
        QuotaAdmin.Changed changed = subject.admin().quotas().remove(found);
        output.println(changed, "removed the quota of " + shown(changed.quota()));
    }

    private static AlignedTable table(List<QuotaView> quotas) {
        String heading = quotas.stream()
                .map(quota -> quota.kind().toUpperCase(Locale.ROOT))
                .distinct()
                .collect(Collectors.joining("/"));
        AlignedTable table = new AlignedTable(heading, "USED", "LIMIT", "INODES", "INODE LIMIT", "FULL");
        for (QuotaView quota : quotas) {
            OptionalDouble fullness = quota.fullness();
            table.row(
                    shown(quota),
                    Optional.ofNullable(quota.usedBytes())
                            .map(Quantities::describeBytes)
                            .orElse("counting"),
                    Optional.ofNullable(quota.limitBytes())
                            .map(Quantities::describeBytes)
                            .orElse("-"),
                    Objects.toString(quota.usedInodes(), "counting"),
                    Objects.toString(quota.limitInodes(), "-"),
                    fullness.isPresent() ? (long) (100 * fullness.getAsDouble()) + "%" : "-");
        }
        return table;
    }

    private static String shown(QuotaView quota) {
        return quota.path() == null ? quota.subject() : NameOutput.shown(quota.subject());
    }
}
