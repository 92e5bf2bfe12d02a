package io.dbfs.cli.explain;

import io.dbfs.cli.options.NameOutput;
import io.dbfs.cli.scrub.FileChunks;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemPath;
import io.dbfs.cli.system.SystemQuery;
import io.dbfs.cli.walk.SystemTree;
import io.dbfs.cli.walk.UsageRow;
import io.dbfs.cli.walk.UsageWalk;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.Inode;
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
public final class InfoCommand implements Runnable {
    @Mixin
    private SystemQuery query;

    @Parameters(index = "0", paramLabel = "PATH", converter = SystemPath.class, description = SystemPath.DESCRIPTION)
    private String path;

    @Override
    public void run() {
        try (SystemAccess access = query.open()) {
            query.print(describe(access), InfoCommand::print);
        }
    }

    private FileDescription describe(SystemAccess access) {
        Inode inode = SystemTree.find(access, path);
        UsageRow usage = UsageWalk.run(access, inode, path, 0, query.err()).get(0);
        return switch (inode.getType()) {
            case DIRECTORY -> FileDescription.of(path, inode, usage, null);
            case REGULAR ->
                FileDescription.of(path, inode, null, FileDescription.Contents.of(FileChunks.of(access, path), usage));
            default -> FileDescription.of(path, inode, null, null);
        };
    }

    private static void print(FileDescription file, PrintWriter out) {
        out.println(NameOutput.shown(file.path()) + ": " + file.type() + ", inode " + file.inode());
        out.println("  mode " + file.mode() + ", owner " + file.uid() + ":" + file.gid() + ", "
                + count(file.links(), "link"));
        out.println("  created " + known(file.created()) + ", attributes changed " + file.changed());
        UsageRow inside = file.directory();
        if (inside != null) {
            out.println("  total: " + count(inside.files(), "file") + ", " + inside.directories() + " directories, "
                    + inside.others() + " other entries, " + Quantities.describeBytes(inside.bytes()) + " ("
                    + Quantities.describeBytes(inside.allocatedBytes()) + " excluding holes)");
        }
        FileDescription.Contents contents = file.contents();
        if (contents != null) {
            out.println("  " + Quantities.describeBytes(contents.bytes()) + " ("
                    + Quantities.describeBytes(contents.allocatedBytes()) + " excluding holes), version "
                    + contents.version());
            out.println("  in cluster " + contents.cluster() + ": " + count(contents.chunks(), "chunk") + " with "
                    + contents.copies() + (contents.copies() == 1 ? " replica" : " replicas") + ", "
                    + Quantities.describeBytes(contents.inlineBytes()) + " stored inline");
        }
    }

    private static String known(@Nullable String time) {
        return time == null ? "at an unknown time" : time;
    }

    private static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
