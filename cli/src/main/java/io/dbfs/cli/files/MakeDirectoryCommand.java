package io.dbfs.cli.files;

import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.commands.Outcomes;
import io.dbfs.commands.RemotePaths;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.text.Quoting;
import io.dbfs.services.client.FileLocation;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.path.FilePath;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs mkdir}. */
@Command(name = "mkdir", description = "Creates directories.", footer = "dbfs mkdir -p /reports/2026")
final class MakeDirectoryCommand extends FilesCommand {
    @Parameters(
            paramLabel = "PATH",
            arity = "1..*",
            converter = PathArgument.class,
            description = "The directories to create.")
    private List<String> paths;

    @Option(
            names = {"-p", "--parents"},
            description = "Create missing parent directories, and accept directories that exist.")
    private boolean parents;

    @Option(
            names = {"-m", "--mode"},
            paramLabel = "OCTAL",
            defaultValue = "0755",
            description = "The permission bits (default: ${DEFAULT-VALUE}).")
    private String mode;

    @Override
    protected void run(FilesClient client, FilePrinter printer) {
        int bits = ArgumentChecks.mode(mode);
        RemotePaths remote = new RemotePaths(client);
        Outcomes outcomes = new Outcomes(printer.err()::println);
        for (String operand : paths) {
            outcomes.count(Outcomes.naming(Quoting.name(operand), () -> {
                FilePath path = remote.resolve(operand);
                FileLocation location = new FileLocation(path.toBytes(), 0);
                if (!parents && remote.find(location, /* follows= */ false).isPresent()) {
                    throw new FsException(Errno.EEXIST, path + ": already exists");
                }
                if (!parents) {
                    remote.requireDirectory(path.parent(), "use -p to create it");
                }
                printer.file(client.makeDirectory(location, bits));
            }));
        }
        outcomes.finish("directories were not created");
    }
}
