package io.dbfs.testing;

/** Tells tests whether they run in the gate or in {@code scripts/test --all}. */
public final class Suites {
    private static final boolean IS_COMPLETE = Boolean.getBoolean("dbfs.test.all");

    private Suites() {}

    public static boolean isComplete() {
        return IS_COMPLETE;
    }

    /** Returns the number of rounds for this run. The gate runs the first rounds of the complete suite. */
    public static int rounds(int inGate, int inCompleteSuite) {
        return IS_COMPLETE ? inCompleteSuite : inGate;
    }
}
