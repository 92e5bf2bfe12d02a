package io.dbfs.natives;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An open file descriptor. Its number is only released once it is closed and no call uses it any more, so that it cannot refer to
 * another file in between. Thread-safe.
 */
final class Descriptor implements AutoCloseable {
    private static final int EINTR = 4;
    private static final int EBADF = 9;

    private final int number;
    /** Reference count: calls in progress, plus one for the owner. */
    private final AtomicInteger holders = new AtomicInteger(1);

    private final AtomicBoolean closed = new AtomicBoolean();

    private Descriptor(int number) {
        this.number = number;
    }

    /** A system call on a descriptor: its result, or a negative number on failure. */
    interface Call {
        long on(int number) throws NativeException;
    }

    /** Wraps the descriptor returned by a system call. */
    static Descriptor of(String call, int number) throws NativeException {
        if (number < 0) {
            throw new NativeException(call, SystemCalls.errno());
        }
        return new Descriptor(number);
    }

    /** Makes a system call, repeating it if a signal interrupts it; returns the result, which is never negative. */
    long call(String name, Call call) throws NativeException {
        if (closed.get() || holders.getAndUpdate(count -> count == 0 ? 0 : count + 1) == 0) {
            throw new NativeException(name, EBADF);
        }
        try {
            while (true) {
                long result = call.on(number);
                if (result >= 0) {
                    return result;
                }
                int errno = SystemCalls.errno();
                if (errno != EINTR) {
                    throw new NativeException(name, errno);
                }
            }
        } finally {
            release();
        }
    }

    private void release() {
        if (holders.decrementAndGet() == 0) {
            // A failure loses no data: a writer has already checked for delayed errors.
            SystemCalls.C.close(number);
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            release();
        }
    }
}
