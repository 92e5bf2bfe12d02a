package io.dbfs.client.coherence;

/**
 * The removal of a file's outdated pages from the kernel's cache. The kernel drops them after it has received the reply to an open,
 * in the thread of the opener, and other programs can read them meanwhile. Therefore each open or lock has them dropped until one
 * is known to have finished. Thread-safe.
 */
public final class PageInvalidation {
    private volatile boolean complete;

    public boolean isComplete() {
        return complete;
    }

    /** Records that the outdated pages are gone. */
    public void complete() {
        complete = true;
    }
}
