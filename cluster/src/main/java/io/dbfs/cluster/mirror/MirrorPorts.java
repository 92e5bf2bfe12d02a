package io.dbfs.cluster.mirror;

import io.dbfs.cluster.task.RunningTasks;
import io.dbfs.common.TimeSource;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;

/**
 * The dependencies of mirroring.
 *
 * @param store receives the copies
 * @param sources the other clusters
 * @param threads copy the parts of a file, never a whole one
 * @param throttle waits until the background bandwidth permits this many bytes
 * @param charge counts bytes against that bandwidth without waiting
 * @param running lists the files that are being copied
 */
public record MirrorPorts(
        MirrorStore store,
        MirrorSources sources,
        Executor threads,
        IntConsumer throttle,
        IntConsumer charge,
        RunningTasks running,
        TimeSource time) {}
