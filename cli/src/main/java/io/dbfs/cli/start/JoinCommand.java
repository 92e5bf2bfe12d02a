package io.dbfs.cli.start;

import io.dbfs.cli.base.BaseCommand;
import io.dbfs.common.security.JoinToken;
import io.dbfs.setup.Enrollment;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs join TOKEN}. */
@Command(
        name = "join",
        description = {
            "Adds this host to an existing system.",
            "With the token that `dbfs init` prints, the first two hosts also run a supernode process.",
            "Obtains certificates, writes the configuration and starts the services for the roles in the"
                    + " token. Existing files and certificates are kept, so it is safe to run the command again. Only"
                    + " certificates that the system has revoked or forgotten are replaced."
        },
        footer = {"dbfs join TOKEN --mount /mnt/dbfs", "dbfs join TOKEN --address 10.0.0.2 --name host2"})
final class JoinCommand extends BaseCommand {

    @Parameters(
            paramLabel = "TOKEN",
            arity = "1..*",
            hideParamSyntax = true,
            description =
                    "A join token from `dbfs init` or `dbfs token create`. Use `-` to read it from standard input.")
    private List<String> words;

    @Mixin
    private HostOptions host;

    @Override
    protected void run() throws IOException {
        JoinToken token = Enrollment.read(String.join(" ", words));
        host.setup(out()).join(token);
    }
}
