package io.dbfs.cli.files;

import com.google.protobuf.ByteString;
import io.dbfs.cli.base.NameOutput;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.ByteText;
import io.dbfs.files.FileInfo;
import io.dbfs.files.TagChange;
import io.dbfs.files.UpdateRequest;
import io.dbfs.services.client.FilesClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs tag}. */
@Command(
        name = "tag",
        description = "Shows or changes the tags of a file or directory.",
        footer = "dbfs tag /reports/today.csv state=final")
final class TagCommand extends FilesCommand {
    @Parameters(index = "0", paramLabel = "PATH", converter = PathArgument.class, description = "A file or directory.")
    private String path;

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "NAME=VALUE",
            description = "The tags to set. An empty value (NAME=) deletes the tag.")
    private List<String> assignments = List.of();

    @Mixin
    private NameOutput names;

    @Override
    protected void run(FilesClient client, FilePrinter printer) {
        ByteString file = ByteText.encode(path);
        FileInfo found = assignments.isEmpty()
                ? client.stat(file, /* follows= */ true)
                : client.update(UpdateRequest.newBuilder()
                        .setPath(file)
                        .setTags(changes())
                        .build());
        FileText.tags(found, names).forEach(tag -> printer.text(names.entry(tag)));
        printer.file(found);
    }

    private TagChange changes() {
        TagChange.Builder changes = TagChange.newBuilder();
        for (String assignment : assignments) {
            int end = assignment.indexOf('=');
            if (end < 1) {
                throw CommandFailure.usage("tag: " + assignment + " (expected: NAME=VALUE)");
            }
            changes.putTags(assignment.substring(0, end), ByteText.encode(assignment.substring(end + 1)));
        }
        return changes.build();
    }
}
