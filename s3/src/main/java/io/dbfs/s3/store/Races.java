package io.dbfs.s3.store;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import java.util.Set;
import java.util.function.Supplier;

/** Repeats a step that follows a key, if another client has changed the path at the same time. */
final class Races {
    /** Each lost race means that another request has succeeded. After this many, the request fails with SlowDown. */
    private static final int ATTEMPTS_MAX = 20;

    private static final Set<Errno> LOST = Set.of(Errno.EEXIST, Errno.ENOENT, Errno.ESTALE);

    private Races() {}

    static <T> T retrying(Supplier<T> step) {
        for (int attempt = 1; ; attempt++) {
            try {
                return step.get();
            } catch (FsException e) {
                if (!LOST.contains(e.errno())) {
                    throw e;
                }
                if (attempt == ATTEMPTS_MAX) {
                    throw new S3Exception(S3Error.SLOW_DOWN, "the path keeps changing: " + e.explanation());
                }
            }
        }
    }

    static void retry(Runnable step) {
        boolean _ = retrying(() -> {
            step.run();
            return true;
        });
    }
}
