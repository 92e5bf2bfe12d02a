package io.dbfs.admin.status;

/** The severity of a check's result. */
public enum Verdict {
    OK,
    /** The subject works, but is degraded or about to fail. */
    WARNING,
    /** Something does not work. */
    PROBLEM
}
