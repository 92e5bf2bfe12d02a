package io.dbfs.raft.backup;

/** Pauses the deletion of data that a group's state refers to and that other groups store. Thread-safe. */
public interface ReleasePause {
    /** The pause for groups that do not delete data in other groups. */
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

    /** Retains everything that the state refers to now, until the matching call of {@link #end}. */
    void begin();

    void end();
}
