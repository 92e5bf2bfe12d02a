package io.dbfs.test.history;

import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Mistakes that a system like this can have. The checker has to find each of them. */
enum PlantedMistake {
    /** Names are looked up in a cache that misses invalidations. */
    NAMES_CACHED_FOR_EVER(port(CachedNames::new)),
    /** The mount's own cache misses single invalidations. */
    MISSED_INVALIDATION(() -> MountLayers.network(new MissedInvalidations())),
    /** Some reads return what the file held when this mount read it first. */
    OLD_CONTENTS(port(OldContents::new)),
    /** Some appends are made twice, as by a retry that is not recognized. */
    APPENDED_TWICE(port(TwofoldAppends::new)),
    /** Some writes are acknowledged and lost. */
    LOST_WRITE(port(LostWrites::new)),
    /** A write becomes two commits. */
    WRITTEN_IN_PARTS(port(DividedWrites::new)),
    /** A rename removes its target first. */
    RENAMED_IN_STEPS(port(RenamesInSteps::new)),
    /** A file that exists is created once more. */
    CREATED_TWICE(port(SharedCreates::new)),
    /** The answer comes before the change is made. */
    ANSWERED_EARLY(port(EarlyAnswers::new)),
    /** The reply leaves before the log is synced, and a crash takes the change back. */
    UNSYNCED_LOG(port(ForgottenRenames::new)),
    /** A lock is granted to a second owner. */
    LOCKED_TWICE(port(CarelessLocks::new)),
    /** Data that was written under a lock is accepted when another owner has the lock. */
    LOST_FENCE(() -> MountLayers.network(new LateCommits(Duration.ofSeconds(5), false))),
    /** A leader goes on answering after another one has been elected. */
    OLD_LEADER(() -> MountLayers.network(new OldLeader()));

    /** Mistakes are made by every third call that can have them. */
    private static final int WRONG_OF = 3;

    @SuppressWarnings("ImmutableEnumChecker") // It has no state, and makes new layers for each mount.
    private final Supplier<MountLayers> layers;

    PlantedMistake(Supplier<MountLayers> layers) {
        this.layers = layers;
    }

    private static Supplier<MountLayers> port(UnaryOperator<FileSystem> port) {
        return () -> MountLayers.port(port);
    }

    /** For one mount. */
    MountLayers layers() {
        return layers.get();
    }

    /** Says which calls go wrong. */
    private static class Wrong extends ForwardingFileSystem {
        private final AtomicInteger calls = new AtomicInteger();

        Wrong(FileSystem right) {
            super(right);
        }

        final boolean isNextWrong() {
            return calls.incrementAndGet() % WRONG_OF == 0;
        }
    }

    private static final class CachedNames extends Wrong {
        private final Map<Name, Entry> cache = new ConcurrentHashMap<>();

        CachedNames(FileSystem right) {
            super(right);
        }

        @Override
        public Entry lookup(Caller caller, InodeId parent, Name name) {
            return cache.computeIfAbsent(name, first -> super.lookup(caller, parent, name));
        }
    }

    private static final class OldContents extends Wrong {
        private final Map<InodeId, byte[]> cache = new ConcurrentHashMap<>();

        OldContents(FileSystem right) {
            super(right);
        }

        @Override
        public int read(InodeId inode, HandleId handle, long offset, ByteBuffer target) {
            byte[] old = cache.get(inode);
            if (old != null && isNextWrong()) {
                target.put(old);
                return old.length;
            }
            int start = target.position();
            int count = super.read(inode, handle, offset, target);
            byte[] read = new byte[count];
            target.duplicate().position(start).get(read);
            cache.putIfAbsent(inode, read);
            return count;
        }
    }

    private static final class TwofoldAppends extends Wrong {
        private static final int APPEND = 02000;
        private final Set<HandleId> appending = ConcurrentHashMap.newKeySet();

        TwofoldAppends(FileSystem right) {
            super(right);
        }

        @Override
        public Opened open(Caller caller, InodeId inode, int flags) {
            Opened opened = super.open(caller, inode, flags);
            if ((flags & APPEND) != 0) {
                appending.add(opened.handle());
            }
            return opened;
        }

        @Override
        public void write(
                Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
            if (appending.remove(handle) && isNextWrong()) {
                super.write(caller, inode, handle, offset, source.duplicate(), flags);
            }
            super.write(caller, inode, handle, offset, source, flags);
        }
    }

    private static final class LostWrites extends Wrong {
        LostWrites(FileSystem right) {
            super(right);
        }

        @Override
        public void write(
                Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
            if (!isNextWrong()) {
                super.write(caller, inode, handle, offset, source, flags);
            }
        }
    }

    private static final class DividedWrites extends Wrong {
        DividedWrites(FileSystem right) {
            super(right);
        }

        @Override
        public void write(
                Caller caller, InodeId inode, HandleId handle, long offset, ByteBuffer source, OptionalInt flags) {
            int half = source.remaining() / 2;
            super.write(caller, inode, handle, offset, source.slice(source.position(), half), flags);
            flush(inode, handle);
            source.position(source.position() + half);
            super.write(caller, inode, handle, offset + half, source, flags);
        }
    }

    private static final class RenamesInSteps extends Wrong {
        RenamesInSteps(FileSystem right) {
            super(right);
        }

        @Override
        public void rename(Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, RenameMode mode) {
            if (!name.equals(newName)) {
                try {
                    unlink(caller, newParent, newName);
                } catch (FsException missing) {
                    super.rename(caller, parent, name, newParent, newName, mode);
                    return;
                }
            }
            super.rename(caller, parent, name, newParent, newName, mode);
        }
    }

    private static final class SharedCreates extends Wrong {
        SharedCreates(FileSystem right) {
            super(right);
        }

        @Override
        public Entry makeNode(Caller caller, InodeId parent, Name name, int mode, long device) {
            try {
                return super.makeNode(caller, parent, name, mode, device);
            } catch (FsException exists) {
                return lookup(caller, parent, name);
            }
        }
    }

    private static final class EarlyAnswers extends Wrong {
        private static final int DELAY_MILLIS = 50;

        EarlyAnswers(FileSystem right) {
            super(right);
        }

        @Override
        public void unlink(Caller caller, InodeId parent, Name name) {
            var _ = lookup(caller, parent, name);
            CompletableFuture<Void> unusedEnd = CompletableFuture.runAsync(
                    () -> super.unlink(caller, parent, name),
                    CompletableFuture.delayedExecutor(DELAY_MILLIS, TimeUnit.MILLISECONDS));
        }
    }

    private static final class ForgottenRenames extends Wrong {
        ForgottenRenames(FileSystem right) {
            super(right);
        }

        @Override
        public void rename(Caller caller, InodeId parent, Name name, InodeId newParent, Name newName, RenameMode mode) {
            super.rename(caller, parent, name, newParent, newName, mode);
            if (isNextWrong()) {
                super.rename(caller, newParent, newName, parent, name, mode);
            }
        }
    }

    private static final class CarelessLocks extends Wrong {
        CarelessLocks(FileSystem right) {
            super(right);
        }

        @Override
        public PendingLock lock(LockOwner owner, Lock lock, boolean waits) {
            PendingLock asked = super.lock(owner, lock, waits);
            return new PendingLock() {
                @Override
                public CompletableFuture<Void> ask(Caller caller) {
                    try {
                        return asked.ask(caller);
                    } catch (FsException refused) {
                        if (refused.errno() == Errno.EAGAIN) {
                            return CompletableFuture.completedFuture(null);
                        }
                        throw refused;
                    }
                }

                @Override
                public void interrupt() {
                    asked.interrupt();
                }

                @Override
                public void abandon() {
                    asked.abandon();
                }
            };
        }
    }
}
