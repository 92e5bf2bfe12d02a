package io.dbfs.cli.files;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code dbfs connection}. */
@Command(
        name = "connection",
        description = {
            "Shows the gateways and credentials that file commands use.",
            "Renews the host's certificate if that is due. The Python client runs this command to find the system."
        },
        footer = "dbfs connection --json")
public final class ConnectionCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Mixin
    private FilesOptions options;

    @Override
    public Integer call() throws IOException {
        Logs.ofTool(common);
        List<String> gateways = options.gateways();
        boolean token = options.token().isPresent();
        String certificate = token
                ? null
                : FilesOptions.certificate().directory().map(Path::toString).orElse(null);
        String credentials = certificate == null ? "none (no TLS)" : "certificate in " + certificate;
        FilePrinter printer =
                new FilePrinter(spec.commandLine().getOut(), spec.commandLine().getErr(), options.json());
        printer.text("gateways     " + String.join(", ", gateways) + "\n");
        printer.text("credentials  " + (token ? "user token" : credentials) + "\n");
        printer.object(new ConnectionView(gateways, token, certificate));
        return 0;
    }

    private record ConnectionView(
            List<String> gateways, boolean token, @Nullable String certificate) {}
}
