package io.dbfs.client.model;

/**
 * Idempotency key of an operation, the same on every retry: the group returns the first outcome instead of applying the operation
 * again.
 *
 * @param client the session
 * @param sequence increments from 1 for each client and group
 * @param acknowledgedBelow the client has received the outcomes of all lower sequence numbers
 */
public record OperationId(long client, long sequence, long acknowledgedBelow) {
    public OperationId {
        if (sequence < 1 || acknowledgedBelow > sequence) {
            throw new IllegalArgumentException("operation " + sequence + ", acknowledged below " + acknowledgedBelow);
        }
    }
}
