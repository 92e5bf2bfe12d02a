package io.dbfs.test.harness;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.random.RandomGenerator;

/** Damages the chunk files of a running node. */
public final class FlippedBits {
    private static final int FILES_MAX = 50;

    private FlippedBits() {}

    /** Flips one bit in each of the newest chunks, which are the ones that will be read. Returns how many were flipped. */
    public static int inChunks(Path disk, RandomGenerator random) {
        // Unlike Files.walk, find goes on when files vanish.
        String newest = Shell.run(
                Path.of("/"),
                "(find '" + disk
                        + "' -name '*.chunk' -size +0 -printf '%C@ %p\\n' 2>/dev/null || true) | sort -rn | cut -d' ' -f2-");
        return newest.lines()
                .limit(FILES_MAX)
                .mapToInt(file -> flip(Path.of(file), random) ? 1 : 0)
                .sum();
    }

    private static boolean flip(Path file, RandomGenerator random) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long position = random.nextLong(Math.max(1, channel.size()));
            ByteBuffer one = ByteBuffer.allocate(1);
            if (channel.read(one, position) != 1) {
                return false;
            }
            one.put(0, (byte) (one.get(0) ^ (1 << random.nextInt(Byte.SIZE)))).flip();
            return channel.write(one, position) == 1;
        } catch (IOException deletedOrDiskFails) {
            return false;
        }
    }
}
