package io.dbfs.cli.server;

import io.dbfs.cli.base.BaseCommand;
import io.dbfs.server.Servers;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code dbfs gateway}. */
@Command(
        name = "gateway",
        description = {
            "Runs a gateway in the foreground.",
            "A gateway serves files to programs that do not use a mount. Every storage process also acts as"
                    + " a gateway."
        },
        footer = "dbfs gateway -c /etc/dbfs/gateway.yaml")
final class GatewayCommand extends BaseCommand {
    @Mixin
    private ServerOptions server;

    @Override
    protected void run() throws IOException {
        server.serve(Servers::gateway, verbose(), spec().commandLine());
    }
}
