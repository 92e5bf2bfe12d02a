package io.dbfs.daemon.keeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.TimeSource;
import io.dbfs.common.concurrent.DaemonThreads;
import io.dbfs.daemon.keeper.KeeperSocket.Message;
import io.dbfs.daemon.keeper.KeeperSocket.Verb;
import io.dbfs.natives.ReadableFile;
import io.dbfs.natives.UnixListener;
import io.dbfs.testing.Await;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The test plays the keepers of containers. {@code HostKeeperIT} has real ones. */
@Timeout(60)
final class HostKeeperTest {
    private final AtomicLong nanos = new AtomicLong();
    private final TimeSource time = new TimeSource(InstantSource.system(), nanos::get);

    @TempDir
    Path directory;

    private Path socket;
    private HostKeeper host;

    @BeforeEach
    void start() throws IOException {
        socket = directory.resolve("socket");
        host = HostKeeper.start(socket, time);
    }

    private KeeperSocket hello(String namespace) throws IOException {
        KeeperSocket keeper = KeeperSocket.connect(socket);
        keeper.send(Verb.HELLO, null, namespace);
        return keeper;
    }

    private static Message expect(Verb verb, KeeperSocket keeper) throws IOException {
        Message message = keeper.receive();
        assertEquals(verb, message.verb(), message::toString);
        Optional.ofNullable(message.file()).ifPresent(ReadableFile::close);
        return message;
    }

    private static void bringMount(KeeperSocket keeper) throws IOException {
        try (ReadableFile file = ReadableFile.open("/dev/null", false)) {
            keeper.send(Verb.KEEP_MEMORY, file);
            keeper.send(Verb.KEEP_MOUNT, file, "/mnt", "0:1");
        }
        keeper.send(Verb.DAEMON, null, "1:2");
    }

    /** Returns the owner of a new mount, once the host keeper has that. */
    private KeeperSocket mount() throws IOException {
        KeeperSocket owner = hello(HostKeeper.pidNamespace());
        expect(Verb.WELCOME, owner);
        bringMount(owner);
        Await.until("the mount is held", () -> firstAnswer() == Verb.KEEP_MEMORY);
        return owner;
    }

    private Verb firstAnswer() {
        try (KeeperSocket keeper = hello(HostKeeper.pidNamespace())) {
            return keeper.receive().verb();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record Candidate(KeeperSocket socket, Message welcome) {}

    private Candidate candidate() throws IOException {
        KeeperSocket keeper = hello(HostKeeper.pidNamespace());
        expect(Verb.KEEP_MEMORY, keeper);
        assertEquals("/mnt", expect(Verb.KEEP_MOUNT, keeper).argument(0));
        return new Candidate(keeper, expect(Verb.WELCOME, keeper));
    }

    private KeeperSocket replace(KeeperSocket owner) throws IOException {
        KeeperSocket next = candidate().socket();
        next.send(Verb.READY, null);
        expect(Verb.RETIRE, owner);
        owner.send(Verb.RETIRED, null);
        assertEquals("1:2", expect(Verb.TAKE_OVER, next).argument(0));
        return next;
    }

    @Test
    void aFormerOwnerIsDismissedWhenItsSuccessorDies() throws IOException {
        KeeperSocket first = mount();
        replace(first).close();

        assertThrows(EOFException.class, first::receive);
        Candidate restarted = candidate();
        assertEquals(List.of("false", "1", "1"), restarted.welcome().arguments().subList(0, 3));
        restarted.socket().send(Verb.READY, null);
        expect(Verb.TAKE_OVER, restarted.socket());
    }

    @Test
    void candidatesGetTheMountOneAfterTheOther() throws IOException {
        KeeperSocket first = mount();
        KeeperSocket second = candidate().socket();
        KeeperSocket third = candidate().socket();
        second.send(Verb.READY, null);
        expect(Verb.RETIRE, first);
        third.send(Verb.READY, null);
        first.close();

        expect(Verb.TAKE_OVER, second);
        expect(Verb.RETIRE, second);
        second.send(Verb.DAEMON, null, "3:4");
        second.send(Verb.RETIRED, null);
        assertEquals("3:4", expect(Verb.TAKE_OVER, third).argument(0));
    }

    @Test
    void anUnmountDismissesTheCandidates() throws IOException {
        KeeperSocket owner = mount();
        KeeperSocket candidate = candidate().socket();
        owner.send(Verb.RELEASE, null);

        assertThrows(EOFException.class, candidate::receive);
        owner.close();
        Await.until("the next keeper may mount", () -> firstAnswer() == Verb.WELCOME);
    }

    @Test
    void aMountWithoutADaemonIsGivenUp() throws IOException {
        KeeperSocket first = mount();
        KeeperSocket second = replace(first);
        second.close();
        assertThrows(EOFException.class, first::receive);

        nanos.addAndGet(HostKeeper.UNSERVED_TIMEOUT.toNanos() - 1);
        host.expire();
        assertEquals(Verb.KEEP_MEMORY, firstAnswer());
        nanos.incrementAndGet();
        host.expire();
        assertEquals(Verb.WELCOME, firstAnswer());
    }

    @Test
    void aSecondMountIsRefused() throws IOException {
        try (KeeperSocket owner = mount();
                KeeperSocket other = KeeperSocket.connect(socket)) {
            bringMount(other);

            expect(Verb.FAILED, other);
            replace(owner).close();
        }
    }

    @Test
    void aKeeperThatCannotSeeThePreviousDaemonIsRefused() throws IOException {
        assertTrue(expect(Verb.FAILED, hello("pid:[1]")).argument(0).contains("PID namespace"));
    }

    @Test
    void onlyAnAbandonedSocketIsReplaced() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "kept");
        assertThrows(IllegalArgumentException.class, () -> HostKeeper.start(file, time));
        assertEquals("kept", Files.readString(file));
        assertThrows(IOException.class, () -> HostKeeper.start(socket, time));

        socket = directory.resolve("abandoned");
        UnixListener.bind(socket).close();
        host = HostKeeper.start(socket, time);
        assertEquals(Verb.WELCOME, firstAnswer());
    }

    @Test
    @Tag("slow")
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aStartingKeeperGivesUpOnAFrozenHostKeeper() throws IOException {
        Path frozen = directory.resolve("frozen");
        UnixListener neverAccepts = UnixListener.bind(frozen);
        try (neverAccepts) {
            DaemonCommand command = new DaemonCommand("true", "", List.of("--host-keeper", frozen.toString()));
            IOException failure = assertThrows(IOException.class, () -> new Keeper(command, time, Duration.ZERO));
            assertTrue(failure.toString().contains("is not responding"), failure::toString);
        }
    }

    @Test
    void aKeeperGivesUpIfTheMountIsNotHandedOver() throws Exception {
        KeeperSocket frozenOwner = mount();
        Path started = directory.resolve("started");
        String script = "printf '%s\\n' $$ $DBFS_KEEPER > \"$0.new\"; mv \"$0.new\" \"$0\"; exec sleep 60";
        List<String> arguments = List.of("-c", script, started.toString(), "--host-keeper", socket.toString());
        FutureTask<Integer> status =
                new FutureTask<>(new Keeper(new DaemonCommand("bash", "", arguments), time, Duration.ZERO)::run);
        DaemonThreads.start("keeper", status);
        Await.until("the daemon runs", () -> Files.exists(started));
        List<String> pidAndSocket = Files.readAllLines(started);
        try (KeeperSocket daemon = KeeperSocket.connect(pidAndSocket.get(1))) {
            daemon.send(Verb.HELLO, null, pidAndSocket.get(0));
            daemon.send(Verb.READY, null);
            expect(Verb.RETIRE, frozenOwner);

            nanos.addAndGet(HostKeeperLink.HANDOVER_TIMEOUT.toNanos());

            assertEquals(1, status.get());
        }
    }
}
