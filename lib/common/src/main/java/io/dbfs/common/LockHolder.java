package io.dbfs.common;

/**
 * The holder of a file lock.
 *
 * @param session of its mount
 * @param pid of the process on the mount's host
 */
public record LockHolder(long session, int pid) {}
