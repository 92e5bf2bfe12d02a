package io.dbfs.fuse.kernel;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProcReceiptTest {
    private static final int THREAD = 77;

    @TempDir
    Path proc;

    private boolean sent = true;
    private long nowNanos;

    @Test
    void aSleepingThreadHasProcessedTheReplyOnlyIfItWasSent() throws IOException {
        describe("S (sleeping)", 5);
        sent = false;
        ProcReceipt receipt = receipt(THREAD);
        assertFalse(receipt.isProcessed());
        sent = true;
        assertTrue(receipt.isProcessed());
    }

    @Test
    void aRunnableThreadNeedsCpuTimeHoweverLongItWaits() throws IOException {
        describe("R (running)", 5);
        ProcReceipt receipt = receipt(THREAD);
        assertFalse(receipt.isProcessed());
        nowNanos += 10 * ProcReceipt.WAKE_UP.toNanos();
        assertFalse(receipt.isProcessed());
        describe("R (running)", 5 + ProcReceipt.RUN_TIME.toNanos());
        assertTrue(receipt.isProcessed());
    }

    @Test
    void aThreadThatHasExitedIsNotWaitedFor() {
        assertTrue(receipt(THREAD).isProcessed());
    }

    @Test
    void anUnknownThreadGetsAFixedTime() {
        ProcReceipt receipt = receipt(0);
        assertFalse(receipt.isProcessed());
        nowNanos += ProcReceipt.WAKE_UP.toNanos();
        assertTrue(receipt.isProcessed());
    }

    private ProcReceipt receipt(int thread) {
        return new ProcReceipt(proc, thread, () -> sent, () -> nowNanos);
    }

    private void describe(String state, long runNanos) throws IOException {
        Path thread = Files.createDirectories(proc.resolve(Integer.toString(THREAD)));
        Files.writeString(thread.resolve("status"), "Name:\tcat\nState:\t" + state + "\nTgid:\t77\n");
        Files.writeString(thread.resolve("schedstat"), runNanos + " 672769 2\n");
    }
}
