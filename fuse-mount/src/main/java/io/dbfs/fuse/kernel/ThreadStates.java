package io.dbfs.fuse.kernel;

/** Kernel states of this process's threads. */
interface ThreadStates {
    /** The kernel's id of the calling thread. */
    String current();

    /** Whether a thread is sleeping in read(2) on this descriptor because there is no data. */
    boolean sleepsInRead(String thread, int descriptor);
}
