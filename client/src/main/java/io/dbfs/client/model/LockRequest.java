package io.dbfs.client.model;

/**
 * A command under a mount's lock lease.
 *
 * @param holder the mount, by an id that is unique in the system
 * @param lease from the first outcome that had one, 0 before that
 */
public record LockRequest(long holder, long lease, LockCommand command) {}
