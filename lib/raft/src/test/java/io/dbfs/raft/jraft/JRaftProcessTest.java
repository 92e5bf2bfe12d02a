package io.dbfs.raft.jraft;

import static org.junit.jupiter.api.Assertions.assertNotSame;

import com.alipay.sofa.jraft.util.ByteBufferCollector;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

final class JRaftProcessTest {
    @Test
    void theBuffersOfReplicatedEntriesAreNotKept() throws Exception {
        JRaftProcess.prepare();
        // JRaft reads its properties once, and another test may have loaded it already.
        URL[] jars = {
            jarOf(ByteBufferCollector.class), jarOf(Logger.class), jarOf(Class.forName("com.codahale.metrics.Metric"))
        };
        try (URLClassLoader loader = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
            Class<?> collector = loader.loadClass(ByteBufferCollector.class.getName());
            Method allocate = collector.getMethod("allocateByRecyclers", int.class);

            Object first = allocate.invoke(null, 1 << 20);
            collector.getMethod("recycle").invoke(first);

            assertNotSame(first, allocate.invoke(null, 1 << 20));
        }
    }

    private static URL jarOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
