package io.dbfs.client.model;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link ContentsCommand}.
 *
 * @param target the changed file; null if the command changes several. See {@link #attributes}
 * @param appendedAt for an append: the offset of the appended bytes
 * @param clonedBytes for a clone: number of bytes cloned; 0 if the source ends before its offset
 * @param cloneComplete for a clone: the range is complete, or the source ended
 * @param touched for a touch: the files that exist in the cluster
 * @param acceptsInitialize whether the cluster knows {@link ContentsCommand.Initialize}, and wants more of them
 * @param acceptsPacks after the commit of a chunk: whether that command may include a pack
 * @param appliedEarlier for an append: the other cluster of a mirror pair had applied it, so it did not create this version
 * @param resized for a command without extents: whether it changed the size, and so created this version. Empty before
 *     feature level 3
 */
public record ContentsOutcome(
        @Nullable ContentsAttributes target,
        long appendedAt,
        long clonedBytes,
        boolean cloneComplete,
        List<ContentsAttributes> touched,
        boolean acceptsInitialize,
        boolean acceptsPacks,
        boolean appliedEarlier,
        Optional<Boolean> resized) {
    public ContentsOutcome {
        touched = List.copyOf(touched);
    }

    /**
     * The current attributes of the changed file.
     *
     * @throws IllegalStateException if the command changes several files
     */
    public ContentsAttributes attributes() {
        if (target == null) {
            throw new IllegalStateException("the outcome names no file");
        }
        return target;
    }
}
