package io.dbfs.cli.backup;

import io.dbfs.admin.status.BackupTargetView;
import io.dbfs.backup.restic.Cancellation;
import io.dbfs.backup.restic.RepositoryAccess;
import io.dbfs.backup.save.TargetSetup;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Confirmation;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemFlags;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.Quoting;
import io.dbfs.host.Launcher;
import io.dbfs.proto.BackupTarget;
import io.dbfs.proto.BackupTargetStatus;
import io.dbfs.proto.Protection;
import io.dbfs.proto.RepositorySecrets;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs backup target}. */
@Command(
        name = "target",
        description = {
            "Manages the targets of content backups.",
            "A target is a restic repository with a schedule and rules for retention."
        },
        footer = "dbfs backup target add offsite sftp:backup@vault:/srv/dbfs")
public final class BackupTargetCommand extends BaseCommand {
    static final String NAME = "The name of the target.";

    /** A new target as JSON, with the password if it was generated. The component names are the format. */
    private record Added(BackupTargetView target, @Nullable String password) {}

    @Command(
            name = "add",
            description = {
                "Sets up scheduled, encrypted backups of file contents.",
                "Creates the repository unless it exists, and checks that it works. Without --password-file, the command prints a new password once. Store it away from the hosts, because no backup can be restored without it."
            },
            footer = {
                "dbfs backup target add usb /media/usb/dbfs",
                "dbfs backup target add cloud s3:https://s3.example.com/backups --env-file keys.env",
                "dbfs backup target add homes sftp:backup@vault:/srv/homes --path /home --exclude .cache --every 6h"
            })
    void add(
            @Mixin SystemFlags system,
            @Mixin Output.Document output,
            @Mixin TargetOptions options,
            @Mixin SecretOptions secrets,
            @Parameters(index = "0", paramLabel = "NAME", description = NAME) String name,
            @Parameters(
                            index = "1",
                            paramLabel = "REPOSITORY",
                            description =
                                    "A directory, `sftp:USER@HOST:/PATH`, `s3:https://HOST/BUCKET` or `rest:https://HOST/PATH`.")
                    String repository)
            throws IOException {
        ArgumentChecks.requireName("NAME", name);
        BackupTarget target = options.applyTo(TargetOptions.DEFAULTS.toBuilder()
                .setName(name)
                .setRepository(RepositoryAccess.locate(repository))
                .build());
        Protection protection = system.admin().statusFromLeader().getProtection();
        AtomicReference<@Nullable String> unprinted = new AtomicReference<>();
        try (Cancellation cancellation = Cancellation.onSignals()) {
            new TargetSetup(system.admin(), cancellation)
                    .add(
                            target,
                            secrets.applyTo(RepositorySecrets.getDefaultInstance()),
                            output.isJson() ? unprinted::set : password -> printPassword(password, out()));
            output.print(
                    new Added(view(BackupTargetStatus.getDefaultInstance(), target), unprinted.get()), (added, out) -> {
                        print(added.target());
                        out.println((target.getIntervalSeconds() == 0
                                        ? ""
                                        : "The first content backup starts within minutes. ")
                                + "To back up now, run: " + Launcher.command() + " backup run " + name);
                    });
        } catch (IOException | RuntimeException failure) {
            Optional.ofNullable(unprinted.get()).ifPresent(password -> printPassword(password, err()));
            throw failure;
        }
        if (protection == Protection.PROTECTION_OFF) {
            err().println(
                            "warning: this system has no TLS, so anyone who can reach it can read the password and the keys of this target");
        }
    }

    private static void printPassword(String password, PrintWriter out) {
        out.println(
                "This is the password of the new repository. It is shown only once, and no backup can be restored without it.");
        out.println("Store it away from the hosts of this system:");
        out.println();
        out.println("  " + password);
        out.println();
    }

    @Command(
            name = "set",
            description = {
                "Changes the settings or the stored secrets of a target.",
                "Settings that you omit stay as they are; --path and --exclude replace their whole list. New secrets must already work; use `restic key passwd` to change the password itself."
            },
            footer = "dbfs backup target set offsite --start-time 02:30 --keep-monthly 24")
    void set(
            @Mixin SystemFlags system,
            @Mixin TargetOptions options,
            @Mixin SecretOptions secrets,
            @Parameters(paramLabel = "NAME", description = NAME) String name)
            throws IOException {
        BackupTargetStatus before = system.admin().backupTargets().get(name);
        BackupTarget target = options.applyTo(before.getTarget());
        try (Cancellation cancellation = Cancellation.onSignals()) {
            new TargetSetup(system.admin(), cancellation).change(target, secrets::applyTo);
        }
        print(view(before, target));
    }

    @Command(
            name = "list",
            description = "Lists the targets, with their last good backup and last error.",
            footer = "dbfs backup target list")
    void list(@Mixin SystemOptions system, @Mixin Output.Document output) {
        List<BackupTargetView> targets = BackupTargetView.of(
                system.admin().statusFromLeader(), InstantSource.system().instant());
        output.print(targets, (_, out) -> {
            targets.forEach(this::print);
            if (targets.isEmpty()) {
                out.println("File contents have no backup. See: " + Launcher.command() + " backup target add --help");
            }
        });
    }

    @Command(
            name = "remove",
            description = {
                "Stops the content backups to a target, and forgets its password.",
                "The repository and its backups stay. A running backup is cancelled."
            },
            footer = "dbfs backup target remove offsite")
    void remove(
            @Mixin SystemFlags system,
            @Mixin Confirmation confirmation,
            @Parameters(paramLabel = "NAME", description = NAME) String name)
            throws IOException {
        String repository = system.admin().backupTargets().get(name).getTarget().getRepository();
        confirmation.require(
                "DBFS will forget the password, so the backups in " + repository
                        + " can be restored only with your copy of it",
                err());
        system.admin().backupTargets().remove(name);
        out().println("removed backup target " + name + "; its content backups stay in " + repository);
    }

    /** Sends no request, so that an outage cannot fail a command that has already succeeded. */
    private static BackupTargetView view(BackupTargetStatus before, BackupTarget changed) {
        return BackupTargetView.of(
                before.toBuilder().setTarget(changed).build(),
                InstantSource.system().instant());
    }

    private void print(BackupTargetView target) {
        out().println(target.name() + ": content backups to " + Quoting.line(target.repository()));
        out().println("  covers    " + quoted(target.paths())
                + (target.excludes().isEmpty() ? "" : "; excludes " + quoted(target.excludes())));
        out().println("  schedule  "
                + (target.intervalSeconds() == 0
                        ? "off"
                        : "every " + Quantities.text(Duration.ofSeconds(target.intervalSeconds())) + ", from "
                                + target.startTime() + " UTC"));
        out().println("  keeps     " + target.keep().describe());
        if (target.uploadBytesPerSecond() > 0) {
            out().println("  upload    at most " + Quantities.describeBytes(target.uploadBytesPerSecond()) + "/s");
        }
        out().println("  state     " + target.describeState());
    }

    private static String quoted(List<String> paths) {
        return paths.stream().map(Quoting::name).collect(Collectors.joining(", "));
    }
}
