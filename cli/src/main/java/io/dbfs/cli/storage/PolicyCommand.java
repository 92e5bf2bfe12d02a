package io.dbfs.cli.storage;

import com.google.gson.JsonObject;
import io.dbfs.admin.placement.PolicyAdmin;
import io.dbfs.cli.base.BaseCommand;
import io.dbfs.cli.base.Output;
import io.dbfs.cli.base.PathArgument;
import io.dbfs.cli.base.SystemFlags;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dbfs policy}. */
@Command(
        name = "policy",
        description = "Controls which directories store new files in a mirrored cluster.",
        footer = "dbfs policy set /projects --mirror")
public final class PolicyCommand extends BaseCommand {
    /** Where new files go. */
    static final class Policy {
        @Option(names = "--mirror", required = true, description = "Store new files in a mirrored cluster.")
        private boolean mirror;

        @Option(names = "--no-mirror", required = true, description = "Store new files in any cluster.")
        @SuppressWarnings("UnusedVariable") // the opposite of the other one
        private boolean any;
    }

    @Command(
            name = "set",
            description = {
                "Sets the placement policy for new files in a directory.",
                "New subdirectories inherit the policy. Existing files stay in their current clusters."
            },
            footer = "dbfs policy set /projects --mirror --recursive")
    void set(
            @Mixin SystemFlags system,
            @Parameters(
                            index = "0",
                            paramLabel = "DIR",
                            converter = PathArgument.class,
                            description = PathArgument.DESCRIPTION)
                    String path,
            @ArgGroup(multiplicity = "1") Policy policy,
            @Option(names = "--recursive", description = "Also apply the policy to all existing subdirectories.")
                    boolean recursive) {
        PolicyAdmin policies = system.admin().policies();
        long directory = policies.find(path).getId();
        long count = recursive ? policies.setBelow(directory, policy.mirror) : policies.set(directory, policy.mirror);
        out().println("new files in " + (count == 1 ? path : path + " and " + (count - 1) + " subdirectories")
                + " are stored in " + (policy.mirror ? "a mirrored cluster" : "any cluster"));
    }

    @Command(
            name = "show",
            description = "Shows the placement policy of a directory.",
            footer = "dbfs policy show /projects")
    void show(
            @Mixin SystemFlags system,
            @Mixin Output.Lines output,
            @Parameters(
                            index = "0",
                            paramLabel = "DIR",
                            converter = PathArgument.class,
                            description = PathArgument.DESCRIPTION)
                    String path) {
        boolean isMirrored = system.admin().policies().find(path).getMirrored();
        List<String> homes = system.admin().mirrors().mirrored();
        JsonObject json = new JsonObject();
        json.addProperty("path", path);
        json.addProperty("mirror", isMirrored);
        json.addProperty("clusters", String.join(",", homes));
        output.println(json, path + ": new files are stored in " + text(isMirrored, homes));
    }

    private static String text(boolean isMirrored, List<String> homes) {
        if (!isMirrored) {
            return "any cluster";
        }
        return homes.isEmpty()
                ? "a mirrored cluster, or in any cluster while none is mirrored"
                : "a mirrored cluster: " + String.join(", ", homes);
    }
}
