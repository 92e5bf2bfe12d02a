package io.dbfs.cli.files;

import io.dbfs.admin.check.FileDescription;
import io.dbfs.admin.tree.UsageRow;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.NameOutput;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.cli.base.SystemOptions;
import io.dbfs.common.config.Quantities;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs info}. */
@Command(
        name = "info",
        description = {"Shows the metadata of a file or the total size of a directory.", "No mount is required."},
        footer = "dbfs info /projects/plan.txt")
final class InfoCommand extends BaseCommand {
    @Mixin
    private SystemOptions system;

    @Mixin
    private Output.Document output;

    @Parameters(
            index = "0",
            paramLabel = "PATH",
            converter = PathArgument.class,
            description = PathArgument.DESCRIPTION)
    private String path;

    @Override
    protected void run() {
        output.print(system.admin().replicas().describe(path, progress()), InfoCommand::print);
    }

    private static void print(FileDescription file, PrintWriter out) {
        out.println(NameOutput.shown(file.path()) + ": " + file.type() + ", inode " + file.inode());
        out.println("  mode " + file.mode() + ", owner " + file.uid() + ":" + file.gid() + ", "
                + Quantities.count(file.links(), "link"));
        out.println("  created " + known(file.created()) + ", attributes changed " + file.changed());
        UsageRow inside = file.directory();
        if (inside != null) {
            out.println("  total: " + Quantities.count(inside.files(), "file") + ", "
                    + Quantities.count(inside.directories(), "directory", "directories") + ", "
                    + Quantities.count(inside.others(), "other entry", "other entries") + ", "
                    + Quantities.describeBytes(inside.bytes()) + " ("
                    + Quantities.describeBytes(inside.allocatedBytes()) + " excluding holes)");
        }
        FileDescription.Contents contents = file.contents();
        if (contents != null) {
            out.println("  " + Quantities.describeBytes(contents.bytes()) + " ("
                    + Quantities.describeBytes(contents.allocatedBytes()) + " excluding holes), version "
                    + contents.version());
            out.println("  in cluster " + contents.cluster() + ": "
                    + (contents.encodedChunks() == 0
                            ? ""
                            : Quantities.count(contents.encodedChunks(), "erasure-coded chunk") + ", ")
                    + Quantities.count(contents.chunks() - contents.encodedChunks(), "chunk") + " with "
                    + Quantities.count(contents.copies(), "replica") + ", "
                    + Quantities.describeBytes(contents.inlineBytes()) + " stored inline");
        }
    }

    private static String known(@Nullable String time) {
        return time == null ? "at an unknown time" : time;
    }
}
