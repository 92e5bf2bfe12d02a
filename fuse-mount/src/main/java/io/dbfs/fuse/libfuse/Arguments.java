package io.dbfs.fuse.libfuse;

import java.lang.ref.Reference;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import jnr.ffi.Memory;
import jnr.ffi.Pointer;
import jnr.ffi.Runtime;

/** An argument vector for C functions, with the memory that it points to. */
public final class Arguments {

    private final int count;
    private final Pointer vector;

    private final List<Pointer> texts;

    private Arguments(Runtime runtime, List<String> words) {
        count = words.size();
        texts = words.stream().map(word -> text(runtime, word)).toList();
        vector = Memory.allocateDirect(runtime, (count + 1) * runtime.addressSize(), /* clear= */ true);
        for (int i = 0; i < count; i++) {
            vector.putPointer((long) i * runtime.addressSize(), texts.get(i));
        }
    }

    public static Arguments of(Runtime runtime, List<String> words) {
        return new Arguments(runtime, words);
    }

    private static Pointer text(Runtime runtime, String word) {
        byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
        Pointer memory = Memory.allocateDirect(runtime, bytes.length + 1, /* clear= */ true);
        memory.put(0, bytes, 0, bytes.length);
        return memory;
    }

    /**
     * Calls a function with the vector, which is kept in memory until the function has returned, as is everything that the
     * function references.
     */
    public <R> R lendTo(Function<Arguments, R> function) {
        try {
            return function.apply(this);
        } finally {
            // C code only gets addresses, which do not keep the memory alive.
            Reference.reachabilityFence(this);
            Reference.reachabilityFence(function);
        }
    }

    public int count() {
        return count;
    }

    /** {@code char **argv}, valid within {@link #lendTo}. */
    public Pointer vector() {
        return vector;
    }
}
