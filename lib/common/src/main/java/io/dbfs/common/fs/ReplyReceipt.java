package io.dbfs.common.fs;

/**
 * Follows one reply to the kernel. The kernel applies attributes and short reads in the thread that has requested them, which can
 * run long after the reply on a busy host. Thread-safe; does not block.
 */
public interface ReplyReceipt {
    /** The receipt of a call that does not come from the kernel. */
    ReplyReceipt NONE = new ReplyReceipt() {
        @Override
        public int thread() {
            return 0;
        }

        @Override
        public boolean isProcessed() {
            return true;
        }
    };

    /** The ID of the requesting thread; 0 if it is not known. */
    int thread();

    /** Whether the reply has been sent and the requesting thread has run since. */
    boolean isProcessed();
}
