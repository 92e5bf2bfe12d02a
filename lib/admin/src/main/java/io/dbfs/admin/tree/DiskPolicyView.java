package io.dbfs.admin.tree;

import io.dbfs.common.DiskClasses;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.DiskPolicy;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A disk policy as JSON. The component names are the format: they may be added, but not changed or removed.
 *
 * @param diskClass the class for new data; empty for any disk
 * @param moveTo the class for older data; empty if data does not move
 */
public record DiskPolicyView(String diskClass, String moveTo, int afterSeconds) {
    /** Returns null if the policy names no class. */
    public static @Nullable DiskPolicyView of(DiskPolicy policy) {
        return policy.equals(DiskPolicy.getDefaultInstance())
                ? null
                : new DiskPolicyView(
                        DiskClasses.text(policy.getDiskClass()),
                        DiskClasses.text(policy.getLaterClass()),
                        policy.getLaterAfterSeconds());
    }

    public DiskPolicy toPolicy() {
        DiskPolicy.Builder policy = DiskPolicy.newBuilder().setLaterAfterSeconds(afterSeconds);
        DiskClasses.parse(diskClass).ifPresent(policy::setDiskClass);
        DiskClasses.parse(moveTo).ifPresent(policy::setLaterClass);
        return policy.build();
    }

    /** Returns a phrase that follows "stored on". */
    public String describe() {
        return (diskClass.isEmpty() ? "any disk" : diskClass)
                + (moveTo.isEmpty()
                        ? ""
                        : ", and on " + moveTo + " after " + Quantities.text(Duration.ofSeconds(afterSeconds)));
    }
}
