package io.dbfs.client.model;

/**
 * Fences writes by the lock lease under which they were made: after the lease has expired they are refused, since
 * another mount may hold the lock.
 *
 * @param holder the mount, as {@link LockRequest#holder}
 */
public record LockFence(long holder, long lease) {}
