package io.dbfs.cli.files;

import io.dbfs.admin.connection.GatewayFailures;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.common.CommandFailure;
import io.dbfs.services.client.FilesClient;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Mixin;

/** The base of the commands that call a gateway, as the user of a token or else as the user of this process. */
public abstract class FilesCommand extends BaseCommand {

    @Mixin
    private FilesOptions options;

    @Override
    protected final void run() throws IOException {
        List<String> gateways = options.gateways();
        try (FilesClient client = new FilesClient(gateways, options.access(), options.timeout())) {
            run(client, new FilePrinter(out(), err(), options.json()));
        } catch (StatusRuntimeException e) {
            throw GatewayFailures.isUnreachable(e)
                    ? CommandFailure.unavailable(options.explainUnreachable()
                            .orElse("no gateway is responding at " + String.join(", ", gateways)
                                    + "; check that the system is running and that the address is correct"))
                    : e;
        }
    }

    /** Does the command's work. Failures of calls need no handling. */
    protected abstract void run(FilesClient client, FilePrinter printer) throws IOException;
}
