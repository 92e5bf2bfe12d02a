package io.dbfs.cli.files;

import io.dbfs.admin.connection.GatewayFailures;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.common.CommandFailure;
import io.dbfs.services.client.FilesClient;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Mixin;

/** What all commands of this package share: they connect to a gateway as a token's user or, without one, as this process's. */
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
