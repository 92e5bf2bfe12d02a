package io.dbfs.common.buffer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Direct I/O: file reads and writes that bypass the page cache (open(2), O_DIRECT). Worth it for data that is used once: filling
 * cache pages costs several times the CPU time of the transfer, and evicts pages that are in use.
 */
public final class DirectIo {
    private static final Logger LOG = LoggerFactory.getLogger(DirectIo.class);
    /** Alignment of addresses, offsets and sizes: a page, which suffices on all common filesystems. */
    private static final int ALIGNMENT = 4096;
    /** Below this size, opening another descriptor and waiting for the disk cost more than the page cache. */
    private static final int BYTES_MIN = 256 << 10;

    /** O_DIRECT as an option; empty if this JVM does not support it. */
    private static final Optional<OpenOption> DIRECT = directOption();

    private DirectIo() {}

    /**
     * Page-aligned direct buffers, cut from one allocation, which is freed with the last of them. An allocation of several MiB
     * gets huge pages if the launcher enables them in malloc(3); the disk then gets few long memory ranges instead of many short
     * ones, which doubles the throughput of a virtual disk.
     *
     * @param bytes of each buffer; a multiple of 4 KiB
     */
    public static List<ByteBuffer> allocate(int bytes, int count) {
        ByteBuffer memory =
                ByteBuffer.allocateDirect(bytes * count + ALIGNMENT - 1).alignedSlice(ALIGNMENT);
        return IntStream.range(0, count)
                .mapToObj(i -> memory.slice(i * bytes, bytes))
                .toList();
    }

    /** Whether the remaining bytes of a buffer are aligned for direct I/O at this file offset, and enough to be worth it. */
    public static boolean suits(ByteBuffer bytes, long fileOffset) {
        return bytes.isDirect()
                && bytes.remaining() >= BYTES_MIN
                && (bytes.remaining() | fileOffset) % ALIGNMENT == 0
                && bytes.alignmentOffset(bytes.position(), ALIGNMENT) == 0;
    }

    /** Opens an existing file; empty if its filesystem does not support direct I/O. */
    public static Optional<FileChannel> open(Path path, OpenOption... access) {
        if (DIRECT.isEmpty()) {
            return Optional.empty();
        }
        OpenOption[] options = Arrays.copyOf(access, access.length + 1);
        options[access.length] = DIRECT.get();
        try {
            return Optional.of(FileChannel.open(path, options));
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("{} does not support direct I/O: {}", path, e.toString());
            return Optional.empty();
        }
    }

    /** Uses reflection, because the compiler warns about this class, and the warning cannot be suppressed. */
    private static Optional<OpenOption> directOption() {
        try {
            Class<?> options = Class.forName("com.sun.nio.file.ExtendedOpenOption");
            return Optional.of((OpenOption) options.getField("DIRECT").get(null));
        } catch (ReflectiveOperationException e) {
            LOG.warn(
                    "direct I/O is not available; files are read and written through the page cache: {}", e.toString());
            return Optional.empty();
        }
    }
}
