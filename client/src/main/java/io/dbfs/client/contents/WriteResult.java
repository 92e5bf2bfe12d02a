package io.dbfs.client.contents;

import java.util.List;

/** Result of adding a write to a file's open batch. */
sealed interface WriteResult {
    /** Whether this write closed the previous batch, which should be committed soon. */
    boolean isCommitDue();

    /**
     * All data was added.
     *
     * @param sendable buffers with bytes that can be uploaded now
     */
    record Accepted(WriteBatch batch, List<ChunkBuffer> sendable, boolean isCommitDue) implements WriteResult {}

    /** Nothing was added: too many batches are uncommitted, {@code oldest} first. */
    record TooManyBatches(WriteBatch oldest, boolean isCommitDue) implements WriteResult {}

    /**
     * Nothing was added: the write buffer does not have this many bytes free.
     *
     * @param isReleasing whether full chunks of this file are being stored, which frees memory without a commit
     */
    record BufferFull(int requiredBytes, boolean isReleasing, boolean isCommitDue) implements WriteResult {}
}
