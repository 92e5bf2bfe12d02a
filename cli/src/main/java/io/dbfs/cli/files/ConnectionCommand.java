package io.dbfs.cli.files;

import io.dbfs.cli.base.BaseCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code dbfs connection}. */
@Command(
        name = "connection",
        description = {
            "Shows the gateways and credentials that file commands use.",
            "Renews the host's certificate if that is due. The Python client runs this command to find the system."
        },
        footer = "dbfs connection --json")
final class ConnectionCommand extends BaseCommand {

    @Mixin
    private FilesOptions options;

    @Override
    protected void run() throws IOException {

        List<String> gateways = options.gateways();
        boolean token = options.token().isPresent();
        String certificate = token
                ? null
                : FilesOptions.certificate().directory().map(Path::toString).orElse(null);
        String credentials = certificate == null ? "none (no TLS)" : "certificate in " + certificate;
        FilePrinter printer = new FilePrinter(out(), err(), options.json());
        printer.text("gateways     " + String.join(", ", gateways) + "\n");
        printer.text("credentials  " + (token ? "user token" : credentials) + "\n");
        printer.object(new ConnectionView(gateways, token, certificate));
    }

    private record ConnectionView(
            List<String> gateways, boolean token, @Nullable String certificate) {}
}
