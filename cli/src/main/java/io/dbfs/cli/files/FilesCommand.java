package io.dbfs.cli.files;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.services.Failures;
import io.dbfs.services.client.FilesClient;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** What all commands of this package share: they connect to a gateway as a token's user or, without one, as this process's. */
public abstract class FilesCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Mixin
    private FilesOptions options;

    @Override
    public final Integer call() throws IOException {
        Logs.ofTool(common);
        List<String> gateways = options.gateways();
        try (FilesClient client = new FilesClient(gateways, options.access(), options.timeout())) {
            run(
                    client,
                    new FilePrinter(
                            spec.commandLine().getOut(), spec.commandLine().getErr(), options.json()));
        } catch (StatusRuntimeException e) {
            throw isUnreachable(e)
                    ? CommandFailure.unavailable(options.explainUnreachable()
                            .orElse("no gateway is responding at " + String.join(", ", gateways)))
                    : e;
        }
        return 0;
    }

    /** Failures of the transport have no reason. */
    public static boolean isUnreachable(StatusRuntimeException failure) {
        Metadata trailers = failure.getTrailers();
        Status.Code code = failure.getStatus().getCode();
        return (code == Status.Code.UNAVAILABLE || code == Status.Code.DEADLINE_EXCEEDED)
                && (trailers == null || !trailers.containsKey(Failures.REASON));
    }

    /** Does the command's work. Failures of calls need no handling. */
    protected abstract void run(FilesClient client, FilePrinter printer) throws IOException;
}
