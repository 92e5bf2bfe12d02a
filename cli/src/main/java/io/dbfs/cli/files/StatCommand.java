package io.dbfs.cli.files;

import io.dbfs.admin.json.JsonText;
import io.dbfs.cli.base.NameOutput;
import io.dbfs.cli.base.PathOperands;
import io.dbfs.commands.Outcomes;
import io.dbfs.commands.RemotePaths;
import io.dbfs.files.FileInfo;
import io.dbfs.host.SystemPath;
import io.dbfs.services.client.FilesClient;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs stat}. */
@Command(
        name = "stat",
        description = {"Shows all attributes of files.", "Symbolic links are not followed."},
        footer = "dbfs stat /reports/today.csv")
final class StatCommand extends FilesCommand implements PathOperands.Source {
    @Parameters(
            paramLabel = "PATH",
            arity = "1..*",
            description = "Files or directories. Quote the wildcards `*`, `?` and `[...]`.")
    private List<String> paths;

    @Mixin
    private GlobOption glob;

    @Override
    public List<String> pathOperands() {
        return paths;
    }

    @Override
    protected void run(FilesClient client, FilePrinter printer) {
        Outcomes outcomes = new Outcomes(printer.err()::println);
        for (String operand : paths) {
            outcomes.attempt(() -> new RemotePaths(client)
                    .expand(
                            glob.pattern(operand),
                            path -> outcomes.count(() -> {
                                FileInfo file = client.stat(
                                        path.toBytes(), operand.endsWith("/") || SystemPath.endsWithDots(operand));
                                printer.text(describe(file));
                                printer.file(file);
                            })));
        }
        outcomes.finish("paths were not found");
    }

    private static String describe(FileInfo file) {
        NameOutput names = new NameOutput();
        StringBuilder text = new StringBuilder(String.format(
                Locale.ROOT,
                """
                %s
                  type      %s
                  size      %d
                  mode      %s (%s)
                  owner     %s:%s
                  links     %d
                  inode     %d
                  modified  %s
                  changed   %s
                """,
                FileText.name(file, names),
                file.getType().name().toLowerCase(Locale.ROOT),
                file.getSize(),
                JsonText.mode(file.getMode()),
                FileText.permissions(file),
                Integer.toUnsignedString(file.getUid()),
                Integer.toUnsignedString(file.getGid()),
                file.getLinks(),
                file.getInode(),
                Instant.EPOCH.plusNanos(file.getMtimeNanos()),
                Instant.EPOCH.plusNanos(file.getCtimeNanos())));
        FileText.tags(file, names)
                .forEach(tag -> text.append("  tag       ").append(tag).append('\n'));
        return text.toString();
    }
}
