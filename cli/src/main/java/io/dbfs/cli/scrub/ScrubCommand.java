package io.dbfs.cli.scrub;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.JsonText;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.options.NameOutput;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemOptions;
import io.dbfs.cli.system.SystemPath;
import io.dbfs.common.text.Quoting;
import io.dbfs.daemon.process.CommandFailure;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code dbfs scrub}. */
@Command(
        name = "scrub",
        description = {
            "Verifies the replicas of one file or of all files.",
            "With FILE, verifies all replicas of that file immediately. Damaged or missing replicas are"
                    + " repaired from intact ones.",
            "Exits with status 1 if a replica is damaged or missing, or could not be verified."
        },
        footer = {"dbfs scrub /projects/plan.txt", "dbfs scrub start"},
        subcommands = {ScrubStartCommand.class, ScrubStatusCommand.class})
public final class ScrubCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Mixin
    private SystemOptions system;

    // Picocli would miss a required parameter also where a command stands in its place.
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            converter = SystemPath.class,
            description = SystemPath.DESCRIPTION)
    private @Nullable String path;

    @Option(names = "--json", description = "Print the output as JSON.")
    private boolean json;

    @Override
    public void run() {
        Logs.ofTool(common);
        String file = path;
        if (file == null) {
            throw new ParameterException(
                    spec.commandLine(), "a file is missing (expected: FILE, or the command start or status)");
        }
        verify(file);
    }

    private void verify(String path) {
        try (SystemAccess access = new SystemAccess(system)) {
            FileChunks file = FileChunks.of(access, path);
            List<CopyCheck> checks = CopyCheck.run(access, access.nodes(file.cluster()), file.chunks());
            PrintWriter out = spec.commandLine().getOut();
            if (json) {
                out.println(JsonText.of(checks));
            } else {
                print(path, file, checks, out);
            }
            out.flush();
            requireGood(path, checks);
        }
    }

    private static void print(String path, FileChunks file, List<CopyCheck> checks, PrintWriter out) {
        int chunks = file.chunks().size();
        out.println(NameOutput.shown(path) + ": " + chunks + (chunks == 1 ? " chunk" : " chunks")
                + (file.inlineBytes() > 0
                        ? ", plus inline data in the metadata, which is verified on every read"
                        : ""));
        checks.forEach(check -> out.println("  " + check.text()));
    }

    private static void requireGood(String path, List<CopyCheck> checks) {
        int bad = checks.stream().mapToInt(CopyCheck::bad).sum();
        if (bad > 0) {
            throw CommandFailure.failed(Quoting.name(path) + ": " + bad + (bad == 1 ? " replica is" : " replicas are")
                    + " damaged or missing, and will be repaired from the other replicas; run the command again to"
                    + " confirm");
        }
        if (checks.stream().anyMatch(check -> !check.unverified().isEmpty())) {
            throw CommandFailure.failed(Quoting.name(path)
                    + ": some replicas were not verified; run the command again when all nodes are running");
        }
    }
}
