package io.dbfs.raft.backup;

/** Keeps what a group's state no longer refers to from being deleted elsewhere. Thread-safe. */
public interface ReleasePause {
    /** For groups that have nothing deleted elsewhere. */
    ReleasePause NONE = new ReleasePause() {
        @Override
        public void begin() {
            // Nothing to keep.
        }

        @Override
        public void end() {
            // Nothing was kept.
        }
    };

    /** From now on nothing is deleted that the state refers to now. Each call is followed by one of {@link #end}. */
    void begin();

    void end();
}
