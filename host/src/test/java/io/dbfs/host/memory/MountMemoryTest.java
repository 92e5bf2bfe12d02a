package io.dbfs.host.memory;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.MountConfig;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** On a small host, a mount needs less than 400 MiB, even when all its limits are reached at once. */
final class MountMemoryTest {
    private static final long MEBIBYTE = 1 << 20;
    private static final long PROMISED_MEBIBYTES = 400;
    /** Buffers of connections and of the kernel's requests, and chunks that are rewritten after a node failure. */
    private static final long OTHER_BUFFERS_MEBIBYTES = 14;
    /**
     * Memory without a limit of its own, as measured under load: the JVM's code, shared classes and symbols, thread stacks, and
     * freed memory that malloc keeps.
     */
    private static final long PROCESS_MEBIBYTES = 60;

    /** As measured with metrics and leases, in a mount without any archive of classes. */
    private static final long CLASSES_MEBIBYTES = 44;

    /** Those of them that {@link #PROCESS_MEBIBYTES} includes: the JDK's own archive. */
    private static final long SHARED_CLASSES_MEBIBYTES = 10;

    private final String flags = flagsOfAMount();

    @Test
    void theLimitsOfAMountAddUpToLessThanIsPromised() {
        MountConfig config = MountConfig.of(List.of("a:1"), "/mnt", "host", "version");
        long buffers = (config.writeBufferBytes() + config.readAheadBytes() + config.blockCacheBytes()) / MEBIBYTE;
        long sum = mebibytes("-Xmx")
                + CLASSES_MEBIBYTES
                - SHARED_CLASSES_MEBIBYTES
                + mebibytes("-XX:ReservedCodeCacheSize=")
                + buffers
                + OTHER_BUFFERS_MEBIBYTES
                + PROCESS_MEBIBYTES;
        assertTrue(sum < PROMISED_MEBIBYTES, sum + " MiB (expected: < " + PROMISED_MEBIBYTES + ")");
        long direct = mebibytes("-XX:MaxDirectMemorySize=");
        assertTrue(buffers + OTHER_BUFFERS_MEBIBYTES <= direct, buffers + " MiB of buffers in " + direct);
    }

    /** The archive is optional, and a mount that reaches the limit ends at once. */
    @Test
    void allClassesFitWithoutAnArchive() {
        assertTrue(mebibytes("-XX:MaxMetaspaceSize=") >= 2 * CLASSES_MEBIBYTES, flags);
    }

    private long mebibytes(String flag) {
        Matcher matcher = Pattern.compile(Pattern.quote(flag) + "(\\d+)m\\b").matcher(flags);
        assertTrue(matcher.find(), () -> "no " + flag + " in " + flags);
        return Long.parseLong(matcher.group(1));
    }

    private static String flagsOfAMount() {
        AvailableMemory small = new AvailableMemory(2048, AvailableMemory.UNLIMITED, AvailableMemory.UNLIMITED);
        return String.join(" ", JvmMemory.options("mount", new BufferSettings(List.of()), small, false));
    }
}
