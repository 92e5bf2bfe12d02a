package io.dbfs.cli.storage;

import io.dbfs.admin.tree.DiskPolicyView;
import io.dbfs.cli.base.ArgumentChecks;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.DiskClasses;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.DiskClass;
import io.dbfs.proto.DiskPolicy;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that give a disk policy. */
class DiskPolicyOptions {
    static final String FOLLOW = "data moves between disk classes in the background; dbfs tasks shows the progress";
    private static final Duration AGE_MAX = Duration.ofDays(3650);

    @Option(
            names = "--class",
            paramLabel = "CLASS",
            description =
                    "The disk class for new data: `ssd`, `hdd`, or `default` to remove the setting. It also replaces an earlier --move-to.")
    private @Nullable String diskClass;

    @Option(
            names = "--move-to",
            paramLabel = "CLASS",
            description =
                    "The disk class for data that is older than --after. Without --class, new data goes to any disk.")
    private @Nullable String moveTo;

    @Option(names = "--after", paramLabel = "AGE", description = "The age at which data moves, such as 12h or 7d.")
    private @Nullable String after;

    /** Returns the policy, or nothing if none of the options is given. */
    Optional<DiskPolicy> policy() {
        if ((moveTo == null) != (after == null)) {
            throw CommandFailure.usage("--move-to and --after must be given together, as in: --move-to hdd --after 7d");
        }
        DiskPolicy.Builder policy = DiskPolicy.newBuilder();
        if (diskClass != null && !diskClass.equals("default")) {
            policy.setDiskClass(parse("--class", diskClass, "ssd, hdd or default"));
        }
        if (moveTo != null && after != null) {
            Duration age = ArgumentChecks.duration("--after", after, "an age, such as 7d");
            if (age.toSeconds() < 1 || age.compareTo(AGE_MAX) > 0) {
                throw CommandFailure.usage("--after: " + after + " (expected: 1s to 3650d)");
            }
            policy.setLaterClass(parse("--move-to", moveTo, "ssd or hdd")).setLaterAfterSeconds((int) age.toSeconds());
            if (policy.getLaterClass() == policy.getDiskClass()) {
                throw CommandFailure.usage("--move-to: " + moveTo + " (expected: a class other than that of --class)");
            }
        }
        return diskClass == null && moveTo == null ? Optional.empty() : Optional.of(policy.build());
    }

    private static DiskClass parse(String option, String text, String expected) {
        return DiskClasses.parse(text)
                .orElseThrow(() -> CommandFailure.usage(option + ": " + text + " (expected: " + expected + ")"));
    }

    /** Returns a phrase that follows "stored on". */
    static String describe(DiskPolicy policy, String ifDefault) {
        return Optional.ofNullable(DiskPolicyView.of(policy))
                .map(DiskPolicyView::describe)
                .orElse(ifDefault);
    }

    static void warnOfMissingClasses(DiskPolicy policy, ClusterStatus cluster, PrintWriter err) {
        for (DiskClass named : DiskClasses.ALL) {
            if ((named == policy.getDiskClass() || named == policy.getLaterClass())
                    && cluster.getClassesList().stream().noneMatch(space -> space.getDiskClass() == named)) {
                err.println("warning: cluster " + cluster.getName() + " has no " + DiskClasses.text(named)
                        + " for chunks, so it uses its other disks until you add one");
            }
        }
    }
}
