package io.dbfs.natives;

import java.util.concurrent.CompletableFuture;
import jnr.ffi.LibraryLoader;
import jnr.ffi.Runtime;

/** Loads native libraries on behalf of threads that may be interrupted. Thread-safe. */
public final class NativeLibraries {
    private NativeLibraries() {}

    /** Returns a loader that fails with {@link UnsatisfiedLinkError} if the library is missing. */
    public static <T> LibraryLoader<T> loader(Class<T> functions) {
        loadJffi();
        return LibraryLoader.create(functions).failImmediately();
    }

    /**
     * Loads jffi's own native code in a separate thread, and waits for it without reacting to interrupts. jffi unpacks that code through
     * interruptible channels, so an interrupt would make all later native calls fail, or crash the process on a truncated library.
     */
    static void loadJffi() {
        CompletableFuture.runAsync(Runtime::getSystemRuntime, task -> new Thread(task, "jffi-loader").start())
                .join();
    }
}
