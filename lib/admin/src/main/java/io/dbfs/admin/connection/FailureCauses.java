package io.dbfs.admin.connection;

import java.util.Optional;

/** Explains failed calls whose true cause is the caller's certificate. */
public interface FailureCauses {
    /** Explains nothing. */
    FailureCauses NONE = new FailureCauses() {};

    /** Returns why the supernode seems unreachable, if certificates are the cause. May block for some seconds. */
    default Optional<String> explainUnreachable() {
        return Optional.empty();
    }

    /** Returns the cause and the remedy for a call that a server has denied to the certificate's role. */
    default Optional<String> explainDenial() {
        return Optional.empty();
    }
}
