package io.dbfs.cli.security;

import io.dbfs.admin.security.UserAdmin;
import io.dbfs.admin.security.UserViews;
import io.dbfs.cli.base.AlignedTable;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.SystemFlags;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.common.CommandFailure;
import io.dbfs.proto.AddUserRequest;
import io.dbfs.proto.UserInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs user}. */
@Command(
        name = "user",
        description = "Manages the users who access files without a mount.",
        footer = "dbfs user add alice --uid 1000 --gid 1000",
        synopsisSubcommandLabel = "COMMAND")
final class UserCommand extends BaseCommand {
    @Command(
            name = "add",
            description = {
                "Adds a user who accesses files with a given UID and GID.",
                "The user authenticates with a token from `dbfs user token NAME` or with the certificate"
                        + " client/NAME."
            },
            footer = "dbfs user add alice --uid 1000 --gid 1000")
    void add(
            @Mixin SystemOptions system,
            @Parameters(index = "0", paramLabel = "NAME", description = "The name of the user in this system.")
                    String name,
            @Option(
                            names = "--uid",
                            paramLabel = "N",
                            required = true,
                            description = "The numeric user ID, as seen on mounts.")
                    long uid,
            @Option(
                            names = "--gid",
                            paramLabel = "N",
                            required = true,
                            description = "The numeric ID of the primary group, as seen on mounts.")
                    long gid,
            @Option(
                            names = "--groups",
                            paramLabel = "N",
                            split = ",",
                            description = "The IDs of supplementary groups, at most 256.")
                    @Nullable
                    List<Long> groups,
            @Option(
                            names = "--replace",
                            description = "Change the IDs of an existing user. The user's tokens remain valid.")
                    boolean replace) {
        UserInfo.Builder user = UserInfo.newBuilder()
                .setName(UserViews.requireName(name))
                .setUid(id("--uid", uid))
                .setGid(id("--gid", gid));
        if (groups != null) {
            groups.forEach(group -> user.addGroups(id("--groups", group)));
        }
        system.admin()
                .users()
                .add(AddUserRequest.newBuilder()
                        .setUser(user)
                        .setReplace(replace)
                        .build());
        out().println("added  user " + name + ", uid " + uid + " (next: dbfs user token " + name + ")");
    }

    private static int id(String option, long id) {
        ArgumentChecks.requireRange(option, id, 0, ArgumentChecks.ID_MAX);
        return (int) id;
    }

    @Command(
            name = "list",
            description = "Lists users with their access tokens and S3 keys, without secrets.",
            footer = "dbfs user list")
    void list(@Mixin SystemOptions system, @Mixin Output.Document output) {
        List<UserViews.Account> users = system.admin().users().list();
        AlignedTable table = new AlignedTable("USER", "UID", "GID", "GROUPS", "TOKEN", "EXPIRES", "S3 KEYS");
        for (UserViews.Account user : users) {
            String groups = user.groups().stream().map(String::valueOf).collect(Collectors.joining(","));
            Optional<UserViews.Token> first = user.tokens().stream().findFirst();
            table.row(
                    user.name(),
                    user.uid(),
                    user.gid(),
                    groups,
                    first.map(UserViews.Token::id).orElse(""),
                    first.map(UserViews.Token::expires).orElse(""),
                    user.s3Keys().stream().map(UserViews.S3Key::id).collect(Collectors.joining(",")));
            user.tokens().stream().skip(1).forEach(token -> table.row("", "", "", "", token.id(), token.expires(), ""));
        }
        output.print(users, table);
    }

    @Command(
            name = "remove",
            description = {
                "Removes a user and all of the user's tokens and S3 keys.",
                "Gateways reject the user within ten seconds. The user's files are kept."
            },
            footer = "dbfs user remove alice")
    void remove(
            @Mixin SystemOptions system,
            @Parameters(index = "0", paramLabel = "NAME", description = "The user name, as shown by `dbfs user list`.")
                    String name) {
        UserViews.requireName(name);
        system.admin().users().remove(name);
        out().println("removed  user " + name);
    }

    @Command(
            name = "token",
            description = {
                "Creates and prints an access token for a user.",
                "Any program that has the token can act as the user. The token is shown only once. Store it"
                        + " in a file that only the user can read, such as ~/.config/dbfs/token."
            },
            footer = "dbfs user token alice --lifetime 30d")
    void token(
            @Mixin SystemOptions system,
            @Mixin Output.Document output,
            @Parameters(index = "0", paramLabel = "NAME", description = "The user name, as shown by `dbfs user list`.")
                    String name,
            @Option(
                            names = "--lifetime",
                            paramLabel = "TIME",
                            defaultValue = "90d",
                            description = "How long the token is valid, at most 365d (default: ${DEFAULT-VALUE}).")
                    String lifetime) {
        UserViews.requireName(name);
        Duration time = ArgumentChecks.lifetime(lifetime, "30d");
        output.print(system.admin().users().createToken(name, time), (token, out) -> {
            // The token is alone on standard output, so that it can be redirected to a file.
            out.println(token.token());
            err().println("Token " + token.id() + " of " + name + ", valid until " + token.expires() + ".");
        });
    }

    @Command(
            name = "s3-key",
            description = {
                "Creates an S3 key for a user, and prints a profile for ~/.aws/config.",
                "Any program that has the key can act as the user at an S3 endpoint. The secret is shown only once."
            },
            footer = "dbfs user s3-key alice --ca-file ~/.aws/dbfs-ca.pem")
    void s3Key(
            @Mixin SystemOptions system,
            @Mixin Output.Document output,
            @Parameters(index = "0", paramLabel = "NAME", description = "The user name, as shown by `dbfs user list`.")
                    String name,
            @Option(
                            names = "--ca-file",
                            paramLabel = "FILE",
                            description =
                                    "Write the certificate of the system's CA to this file, and refer to it in the profile. Clients need it unless the endpoint has a certificate of its own.")
                    @Nullable
                    Path caOption,
            @Option(
                            names = "--profile",
                            paramLabel = "NAME",
                            defaultValue = "dbfs",
                            description =
                                    "The name of the profile, which must be unique in the file (default: ${DEFAULT-VALUE}).")
                    String profile)
            throws IOException {
        UserViews.requireName(name);
        if (!profile.matches("[A-Za-z0-9._-]+")) {
            throw CommandFailure.usage("--profile: " + profile + " (expected: letters, digits, '.', '_' or '-')");
        }
        UserAdmin users = system.admin().users();
        Optional<Path> caFile = Optional.ofNullable(caOption).map(Path::toAbsolutePath);
        if (caFile.isPresent()) {
            Files.writeString(caFile.get(), users.authorities());
        }
        output.print(users.createS3Key(name), (key, out) -> {
            // The profile is alone on standard output, so that it can be appended to a file.
            out.println(key.profile(profile, caFile));
            if (key.endpoints().isEmpty()) {
                err().println(
                                "No S3 endpoint is running. Start one with `dbfs up --s3` or the setting `s3`, and correct endpoint_url.");
            } else if (caFile.isEmpty() && key.endpoints().get(0).startsWith("https:")) {
                err().println(
                                "Clients must trust the endpoint's certificate. For that of the system's CA, add ca_bundle (see: --ca-file).");
            }
        });
    }

    @Command(
            name = "revoke",
            description = {"Revokes one access token or S3 key of a user.", "Gateways reject it within ten seconds."},
            footer = "dbfs user revoke alice 3f9c2a7be41d0856")
    void revoke(
            @Mixin SystemFlags system,
            @Parameters(index = "0", paramLabel = "NAME", description = "The user name, as shown by `dbfs user list`.")
                    String name,
            @Parameters(
                            index = "1",
                            paramLabel = "ID",
                            description = "The ID of the token or S3 key, as shown by `dbfs user list`.")
                    String id) {
        UserViews.requireName(name);
        if (id.startsWith("DBFS")) {
            system.admin().users().revokeS3Key(name, id);
            out().println("revoked  S3 key " + id + " of " + name);
            return;
        }
        ArgumentChecks.requireTokenId(id, "dbfs user list");
        system.admin().users().revokeToken(name, id);
        out().println("revoked  token " + id + " of " + name);
    }
}
