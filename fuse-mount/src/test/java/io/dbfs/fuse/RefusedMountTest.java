package io.dbfs.fuse;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.metrics.CallTimes;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.fuse.jnr.JnrMounter;
import io.dbfs.fuse.kernel.KernelMounter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

final class RefusedMountTest {
    @TempDir
    Path directory;

    @Test
    void aRefusalIsPassedOnInItsWords() {
        Path missing = directory.resolve("missing");
        MountOptions options = MountOptions.DEFAULTS;
        refused(() -> KernelMounter.mount(
                new MemoryFileSystem(0, false), missing, options, new CallTimes(System::nanoTime), KeptStore.NONE));
        refused(() ->
                JnrMounter.mount(new MemoryFileSystem(0, false), missing, options, new CallTimes(System::nanoTime)));
    }

    private static void refused(Executable mount) {
        String message =
                String.valueOf(assertThrows(MountException.class, mount).getMessage());
        assertTrue(message.contains("missing: fuse: ") && message.contains("No such file"), message);
    }
}
