package io.dbfs.client.coherence;

import io.dbfs.client.model.Invalidations;
import io.dbfs.common.InodeId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Receives a group's invalidations, in order. Called on a network thread; must not block. */
@FunctionalInterface
public interface ChangeListener {
    /**
     * Called after the invalidation table was updated. Completes, never exceptionally, when the kernel has invalidated its caches
     * too.
     */
    CompletableFuture<Void> changed(Invalidations invalidations);

    /**
     * Directories whose names other mounts keep changing while no program here uses them. Returns each once; the group then says when
     * all their names are invalid, and no longer sends each change.
     */
    default List<InodeId> unusedDirectories() {
        return List.of();
    }
}
