package io.dbfs.fuse.kernel;

import io.dbfs.common.Errno;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.fuse.MountException;
import io.dbfs.fuse.MountOptions;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Handles the start and end of a connection: INIT and DESTROY. */
final class SessionHandlers {
    private static final int MIN_INIT_BYTES_WITH_FLAGS2 = 4;

    private final FileSystem fileSystem;
    private final int maxBackground;
    private final Set<Negotiation.Flag> unwanted;
    private final CompletableFuture<Negotiation> negotiated = new CompletableFuture<>();

    /** ACLs require the kernel's permission checks; if the filesystem does not support locks, the kernel handles them. */
    SessionHandlers(MountOptions options, FileSystem fileSystem) {
        this.fileSystem = fileSystem;
        this.maxBackground = options.maxBackground();
        Set<Negotiation.Flag> refused = EnumSet.noneOf(Negotiation.Flag.class);
        if (!options.defaultPermissions() || fileSystem.checksPermissions()) {
            refused.add(Negotiation.Flag.FUSE_POSIX_ACL);
        }
        if (!fileSystem.keepsLocks()) {
            refused.add(Negotiation.Flag.FUSE_POSIX_LOCKS);
            refused.add(Negotiation.Flag.FUSE_FLOCK_LOCKS);
        }
        this.unwanted = refused;
    }

    /** Continues a connection that an earlier daemon has negotiated. */
    void resume(int minor, long flags) {
        negotiated.complete(new Negotiation(minor, flags, RequestMemory.MAX_DATA_BYTES, maxBackground));
    }

    void register(Dispatcher dispatcher) {
        dispatcher
                .on(Opcode.INIT, this::init)
                .on(Opcode.DESTROY, (request, reply) -> reply.send())
                .on(Opcode.SYNCFS, this::syncFilesystem);
    }

    /** Completes with the kernel's INIT request. */
    CompletableFuture<Negotiation> negotiated() {
        return negotiated;
    }

    /** Whether a flag was negotiated; false before INIT. */
    boolean agreed(Negotiation.Flag flag) {
        Negotiation agreement = agreement();
        return agreement != null && agreement.has(flag);
    }

    /** Whether the kernel supports version 7.minor; false before INIT. */
    boolean speaks(int minor) {
        Negotiation agreement = agreement();
        return agreement != null && agreement.minor() >= minor;
    }

    private @Nullable Negotiation agreement() {
        return negotiated.isCompletedExceptionally() ? null : negotiated.getNow(null);
    }

    /** Only sent if {@link Negotiation.Flag#FUSE_HAS_SYNCFS} was negotiated. */
    private void syncFilesystem(Request in, Reply reply) {
        fileSystem.sync(in.caller());
        reply.send();
    }

    private void init(Request in, Reply reply) {
        int major = in.u32();
        int minor = in.u32();
        if (major > Negotiation.MAJOR) {
            // The kernel repeats the request with the version in the reply.
            reply.u32(Negotiation.MAJOR).u32(0).send();
            return;
        }
        if (major < Negotiation.MAJOR || minor < Negotiation.OLDEST_MINOR) {
            reply.error(Errno.EINVAL);
            negotiated.completeExceptionally(new MountException("the kernel speaks FUSE " + major + "." + minor
                    + " (expected: 7." + Negotiation.OLDEST_MINOR + " or newer)"));
            return;
        }
        int maxReadahead = in.u32();
        long flags = Integer.toUnsignedLong(in.u32());
        if (in.remaining() >= MIN_INIT_BYTES_WITH_FLAGS2) {
            flags |= Integer.toUnsignedLong(in.u32()) << 32;
        }
        Negotiation agreed = Negotiation.of(minor, flags, maxReadahead, maxBackground, unwanted);
        // This precedes the reply, because the next request may arrive on another thread immediately.
        negotiated.complete(agreed);
        agreed.put(reply).send();
    }
}
