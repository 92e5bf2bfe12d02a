package io.dbfs.services;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.files.RestoreProgress;
import io.dbfs.files.RestoreRequest;
import io.dbfs.services.path.ServiceUser;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs a restore for a client, and sends it the progress. */
final class RestoreCall {
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Backend backend;
    private final ServerCallStreamObserver<RestoreProgress> client;
    private final Context call = Context.current();
    private long sentNanos;

    RestoreCall(Backend backend, ServerCallStreamObserver<RestoreProgress> client) {
        this.backend = backend;
        this.client = client;
    }

    /** Returns the last message. The work runs outside the call's context, because it must still clean up after a cancellation. */
    RestoreProgress run(ServiceUser user, RestoreRequest request) {
        Context detached = call.fork();
        Context previous = detached.attach();
        try (Restore restore =
                new Restore(backend.fileSystem(), backend.files().paths(), user, backend.wallNanos(), this::report)) {
            return restore.run(request);
        } finally {
            detached.detach(previous);
        }
    }

    private void report(Supplier<RestoreProgress> progress) {
        if (call.isCancelled()) {
            throw new FsException(Errno.ECANCELED, "the client has cancelled the restore");
        }
        long now = backend.wallNanos().getAsLong();
        if (Math.abs(now - sentNanos) >= INTERVAL_NANOS && client.isReady()) {
            sentNanos = now;
            client.onNext(progress.get());
        }
    }
}
