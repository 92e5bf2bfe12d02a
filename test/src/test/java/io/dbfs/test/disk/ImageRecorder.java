package io.dbfs.test.disk;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.ForwardingFileSystem;
import io.dbfs.common.fs.HandleId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Saves images of a disk just before and just after every fsync, in directories that are numbered from 0. Thread-safe. */
final class ImageRecorder extends ForwardingFileSystem {
    private final VolatileFileSystem disk;
    private final Path directory;
    private final RandomGenerator random;
    /** The images since the last {@link #beginPhase}, or null before the first call. Equal images are saved once per phase. */
    private @Nullable Set<DiskImage> seen;

    private int count;

    ImageRecorder(VolatileFileSystem disk, Path mountPoint, RandomGenerator random) {
        super(disk);
        this.disk = disk;
        this.directory = directoryFor(mountPoint);
        this.random = random;
    }

    static Path directoryFor(Path mountPoint) {
        return Path.of(mountPoint + ".images");
    }

    /** Saves the durable state, and returns the number of that image. The first call starts the recording. */
    synchronized int beginPhase() {
        seen = new HashSet<>();
        save(VolatileFileSystem.LOSE_ALL);
        return count - 1;
    }

    @Override
    public void fsync(InodeId inode, HandleId handle, boolean dataOnly) {
        record(() -> super.fsync(inode, handle, dataOnly));
    }

    @Override
    public void fsyncDirectory(Caller caller, InodeId inode, HandleId handle, boolean dataOnly) {
        record(() -> super.fsyncDirectory(caller, inode, handle, dataOnly));
    }

    /** The state without any unsynced change is not saved before the fsync, because it has not changed since it was last saved. */
    private synchronized void record(Runnable fsync) {
        save(random);
        fsync.run();
        save(VolatileFileSystem.LOSE_ALL);
    }

    private void save(RandomGenerator losses) {
        if (seen == null) {
            return;
        }
        DiskImage image = disk.image(losses);
        if (seen.add(image)) {
            try {
                image.writeTo(directory.resolve(Integer.toString(count)));
                Files.writeString(directory.resolve(count + ".txt"), image.toString());
                count++;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
