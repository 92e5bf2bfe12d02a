package io.dbfs.admin.tree;

import io.dbfs.common.ErasureShape;
import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ErasurePolicy;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An erasure policy as JSON. The component names are the format: they may be added, but not changed or removed.
 *
 * @param shape such as {@code 4+2}, or {@code off}
 */
public record ErasurePolicyView(String shape, int afterSeconds) {
    public static final String OFF = "off";

    /** Returns null if the policy is empty. */
    public static @Nullable ErasurePolicyView of(ErasurePolicy policy) {
        return policy.getOff()
                ? new ErasurePolicyView(OFF, 0)
                : ErasureShape.of(policy)
                        .map(shape -> new ErasurePolicyView(shape.toString(), policy.getAfterSeconds()))
                        .orElse(null);
    }

    public ErasurePolicy toPolicy() {
        return ErasureShape.parse(shape)
                .map(known -> known.after(afterSeconds))
                .orElseGet(() -> ErasurePolicy.newBuilder().setOff(true).build());
    }

    /** Returns a phrase that follows "is". */
    public String describe() {
        return shape.equals(OFF)
                ? "not erasure-coded"
                : "erasure-coded as " + shape + " after " + Quantities.text(Duration.ofSeconds(afterSeconds));
    }
}
