package io.dbfs.raft.jraft.storage;

/** Ends one attempt to download a Raft snapshot. The leader starts the next attempt, which resumes the download. */
final class TransferException extends Exception {
    private static final long serialVersionUID = 1;

    TransferException(String message) {
        super(message);
    }

    TransferException(String message, Throwable cause) {
        super(message, cause);
    }
}
