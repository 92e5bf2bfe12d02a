package io.dbfs.admin.status;

/** How good or bad something is. */
public enum Verdict {
    OK,
    /** It works, but worse than it could, or not for long. */
    WARNING,
    /** Something does not work. */
    PROBLEM
}
