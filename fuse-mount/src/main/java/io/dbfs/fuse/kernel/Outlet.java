package io.dbfs.fuse.kernel;

/** Sends replies and notices to the kernel. */
@FunctionalInterface
interface Outlet {
    /**
     * Sends a reply or a notice with one write.
     *
     * @return whether the kernel accepted it; it does not if the request is no longer pending
     */
    boolean send(long address, int length);
}
