package io.dbfs.raft.log;

import java.nio.ByteBuffer;

/**
 * An entry of a replicated log, as stored.
 *
 * @param index at least 1; increments by one
 * @param term never decreases
 * @param kind type of the content, defined by the log's owner
 * @param bytes the buffer's remaining bytes; its position must not change
 */
public record LogRecord(long index, long term, int kind, ByteBuffer bytes) {}
