package io.dbfs.test.posix;

import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.MountProcess;
import io.dbfs.test.harness.Scratch;
import io.dbfs.test.harness.SharedResources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * The filesystems of the POSIX tests: a local directory, and mounts of the {@link DefaultSystem}. Each is created on
 * first use and removed when the JVM exits.
 */
public final class Mounted implements AutoCloseable {

    /** {@code -Ddbfs.leases=false} runs the same tests without directory leases. */
    private static final String LEASES = "leases=" + System.getProperty("dbfs.leases", "true");

    private final Path local;

    private Mounted() {
        try {
            local = Scratch.create("dbfs-posix");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The directory under which a filesystem's tests run. */
    static Path of(FileSystemUnderTest fileSystem) {
        return switch (fileSystem) {
            case LOCAL -> SharedResources.of(Mounted.class, Mounted.class, Mounted::new).local;
            case KERNEL -> mount("kernel", "kernel");
            case JNR -> mount("jnr", "jnr");
        };
    }

    /** A second mount of what {@link FileSystemUnderTest#KERNEL} mounts. */
    static Path second() {
        return again("second");
    }

    /** A third one. */
    static Path third() {
        return again("third");
    }

    /** One more, of this name. */
    static Path again(String name) {
        return mount(name, "kernel");
    }

    private static Path mount(String name, String adapter) {
        // The system is created first, so that it is closed after its mounts.
        Deployment system = DefaultSystem.get();
        return SharedResources.of(name, MountProcess.class, () -> {
                    try {
                        return system.anotherMount(name, LEASES, "fuse=" + adapter);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .path();
    }

    /** Asks for the directory of a mounted filesystem as a test method's parameter. */
    @Target(ElementType.PARAMETER)
    @Retention(RetentionPolicy.RUNTIME)
    public @interface On {
        FileSystemUnderTest value();
    }

    /** Asks for the directory of a second mount of {@link FileSystemUnderTest#KERNEL}, served by a process of its own. */
    @Target(ElementType.PARAMETER)
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Second {}

    /** Gives what {@link On} and {@link Second} ask for. */
    public static final class Resolver extends RootOnly implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.isAnnotated(On.class) || parameter.isAnnotated(Second.class);
        }

        @Override
        public Path resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.isAnnotated(Second.class)
                    ? second()
                    : of(parameter.findAnnotation(On.class).orElseThrow().value());
        }
    }

    @Override
    public void close() {
        Scratch.remove(local);
    }
}
