package io.dbfs.fuse.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.kenai.jffi.MemoryIO;
import io.dbfs.common.Errno;
import io.dbfs.common.metrics.CallTimes;
import io.dbfs.common.takeover.Intent;
import io.dbfs.fuse.kernel.Signals.State;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A request gets one reply, either from its handler or from the signal that interrupts it. */
final class RequestsTest {
    private static final int INTERRUPT_BYTES = 8;

    private final RequestMemory memory = new RequestMemory();
    private final List<String> answers = new ArrayList<>();
    private volatile State signal = State.NONE;
    private final AtomicLong nanos = new AtomicLong();
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final Requests requests = new Requests(this::sent, pid -> signal, timer, new CallTimes(nanos::get), 0);
    private final Dispatcher dispatcher = new Dispatcher(requests);
    private final Request request = new Request(memory.request(), NodeIds.SAME);
    private final Reply reply = new Reply(memory, this::sent);

    @AfterEach
    void free() {
        requests.close();
        memory.close();
    }

    private boolean sent(long address, int length) {
        ByteBuffer bytes =
                MemoryIO.getInstance().newDirectByteBuffer(address, length).order(ByteOrder.nativeOrder());
        answers.add(bytes.getLong(8) + ": " + -bytes.getInt(4));
        return true;
    }

    private void interrupt(long unique) {
        ByteBuffer bytes = memory.request();
        bytes.putInt(Request.HEADER_BYTES + INTERRUPT_BYTES)
                .putInt(Opcode.INTERRUPT.code())
                .putLong(unique + 1)
                .putLong(1);
        bytes.put(new byte[16]).putLong(unique);
        dispatcher.dispatch(Intent.NONE, request, Request.HEADER_BYTES + INTERRUPT_BYTES, reply);
    }

    @Test
    void anInterruptThatCameBeforeItsRequestIsSentAgain() {
        interrupt(42);
        assertEquals(List.of("43: " + Errno.EAGAIN.code()), answers);
    }

    @Test
    void aDyingProgramWaitsNoLonger() {
        PendingRequest pending = requests.begin(42, 7, Opcode.READ, requests.operation(Opcode.READ));
        signal = State.PENDING;
        interrupt(42);
        assertEquals(List.of("42: " + Errno.EINTR.code()), answers);
        assertFalse(pending.answer(Optional.empty()), "the one who serves it finds that nobody waits");
    }

    @Test
    void whatADyingProgramAskedForIsAbandonedBeforeItIsGone() {
        PendingRequest pending = requests.begin(42, 7, Opcode.READ, requests.operation(Opcode.READ));
        assertTrue(pending.onAbandon(() -> assertEquals(List.of(), answers)));
        signal = State.PENDING;
        interrupt(42);
        assertEquals(List.of("42: " + Errno.EINTR.code()), answers);
        assertFalse(pending.onAbandon(() -> {}), "who serves it finds that the program is gone");
    }

    @Test
    void aDyingProgramWaitsInCloseUntilTheReleaseOfItsLocksIsAnnounced() {
        PendingRequest pending = requests.begin(42, 7, Opcode.FLUSH, requests.operation(Opcode.FLUSH));
        signal = State.PENDING;
        interrupt(42);
        assertFalse(pending.isAnswered());
        pending.allowAbandon();
        interrupt(42);
        assertTrue(pending.isAnswered());
    }

    @Test
    void aProgramThatLivesGetsItsAnswer() {
        PendingRequest pending = requests.begin(42, 7, Opcode.READ, requests.operation(Opcode.READ));
        interrupt(42);
        assertEquals(List.of(), answers);
        assertTrue(pending.answer(Optional.empty()));
        assertEquals(List.of("42: 0"), answers);
    }

    @Test
    void aWaitIsToldOfASignalThatCameBeforeIt() {
        PendingRequest pending = requests.begin(42, 7, Opcode.READ, requests.operation(Opcode.READ));
        interrupt(42);
        AtomicBoolean told = new AtomicBoolean();
        pending.onInterrupt(() -> told.set(true));
        assertTrue(told.get());
    }

    @Test
    void aTerminatedProgramWaitsInCloseOnlyBriefly() {
        timer.shutdown();
        PendingRequest pending = requests.begin(42, 7, Opcode.FLUSH, requests.operation(Opcode.FLUSH));
        pending.allowAbandon();
        signal = State.DELIVERED;
        interrupt(42);
        requests.checkFlushes();
        assertEquals(List.of(), answers);
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        requests.checkFlushes();
        assertEquals(List.of("42: " + Errno.EINTR.code()), answers);
    }

    @Test
    void aProgramThatExitsNormallyWaitsInClose() {
        PendingRequest pending = requests.begin(42, 7, Opcode.FLUSH, requests.operation(Opcode.FLUSH));
        pending.allowAbandon();
        nanos.addAndGet(TimeUnit.HOURS.toNanos(1));
        requests.checkFlushes();
        assertFalse(pending.isAnswered());
    }

    @Test
    void theThreadOfARequestLearnsThatItsProgramWasKilledWithoutAnInterrupt() {
        var _ = requests.begin(42, 7, Opcode.READ, requests.operation(Opcode.READ));
        assertFalse(requests.isAbandoned(requests.operationId(42)));
        signal = State.PENDING;
        assertTrue(requests.isAbandoned(requests.operationId(42)));
    }
}
