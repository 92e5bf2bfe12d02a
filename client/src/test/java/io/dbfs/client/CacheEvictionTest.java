package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class CacheEvictionTest {
    @Test
    @Tag("slow")
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void evictionTimesOutIfTheKernelDoesNotDropItsPages() throws IOException {
        try (TestSystem system = new TestSystem()) {
            system.patientMount().put("file", new byte[10]);
            TestMount mount = system.patientMount(Duration.ofSeconds(3));
            assertEquals(10, mount.get("file").length);
            RecordingKernel kernel = new RecordingKernel();
            mount.fileSystem.attach(kernel);
            kernel.holdPages();

            assertEquals(
                    Errno.ETIMEDOUT,
                    assertThrows(FsException.class, mount.fileSystem::evictCaches)
                            .errno());

            kernel.dropPages();
            mount.fileSystem.evictCaches();
        }
    }
}
