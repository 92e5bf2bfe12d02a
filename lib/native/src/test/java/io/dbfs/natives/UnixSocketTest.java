package io.dbfs.natives;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
final class UnixSocketTest {
    private static final Duration LONG = Duration.ofSeconds(50);
    private static final byte[] HELLO = "hello".getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path folder;

    private final String name = "dbfs-test-" + UUID.randomUUID();
    private UnixListener listener;
    private UnixSocket client;
    private UnixSocket server;

    @BeforeEach
    void connect() throws IOException {
        listener = UnixListener.bind(name);
        client = UnixSocket.connect(name, LONG);
        server = listener.accept();
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
        listener.close();
    }

    @Test
    void messagesKeepTheirBorders() throws IOException {
        byte[] longest = new byte[UnixSocket.MESSAGE_BYTES_MAX];
        longest[longest.length - 1] = 1;
        client.send(HELLO, null);
        client.send(longest, null);
        UnixSocket.Message first = server.receive();
        assertArrayEquals(HELLO, first.bytes());
        assertNull(first.file());
        assertArrayEquals(longest, server.receive().bytes());
    }

    @Test
    void aPassedFileIsReadAfterItsNameAndItsSendersDescriptorAreGone() throws IOException {
        Path file = Files.writeString(folder.resolve("f"), "0123456789");
        try (ReadableFile opened = ReadableFile.open(file.toString(), false)) {
            server.send(HELLO, opened);
        }
        Files.delete(file);
        try (ReadableFile passed = client.receive().file()) {
            assertNotNull(passed);
            ByteBuffer target = ByteBuffer.allocateDirect(6).position(1).limit(5);
            passed.readFully(target, 3);
            assertEquals(5, target.position());
            assertEquals(
                    "3456",
                    StandardCharsets.UTF_8.decode(target.flip().position(1)).toString());
            assertThrows(EOFException.class, () -> passed.readFully(target.clear(), 8));
        }
    }

    @Test
    void aClosedFileIsNotRead() throws IOException {
        ReadableFile file =
                ReadableFile.open(Files.writeString(folder.resolve("f"), "x").toString(), false);
        file.close();
        file.close();
        assertThrows(NativeException.class, () -> file.readFully(ByteBuffer.allocateDirect(1), 0));
        assertThrows(NativeException.class, () -> server.send(HELLO, file));
    }

    @Test
    void eachEndKnowsTheUserOfTheOther() throws IOException {
        assertEquals(ProcessUser.id(), server.peerUser());
        assertEquals(ProcessUser.id(), client.peerUser());
    }

    @Test
    void anEndThatClosesIsNoticed() {
        server.close();
        assertThrows(EOFException.class, client::receive);
        assertThrows(NativeException.class, () -> client.send(HELLO, null));
    }

    @Test
    void closingEndsWhoeverWaits() {
        CompletableFuture<Object> accepting = waiting(listener::accept);
        CompletableFuture<Object> receiving = waiting(server::receive);
        listener.close();
        server.close();
        assertFailsWithIo(accepting);
        assertFailsWithIo(receiving);
        assertThrows(NativeException.class, () -> UnixSocket.connect(name, LONG));
    }

    @Test
    void aMessageThatDoesNotComeIsNotWaitedForForEver() throws IOException {
        try (UnixSocket impatient = UnixSocket.connect(name, Duration.ofMillis(10))) {
            assertThrows(NativeException.class, impatient::receive);
        }
    }

    @Test
    void aNameIsTakenOnce() {
        NativeException taken = assertThrows(NativeException.class, () -> UnixListener.bind(name));
        assertTrue(String.valueOf(taken.getMessage()).contains("in use"), taken.getMessage());
    }

    private interface Waiting {
        Object end() throws IOException;
    }

    private static CompletableFuture<Object> waiting(Waiting call) {
        CompletableFuture<Object> result = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                result.complete(call.end());
            } catch (IOException e) {
                result.completeExceptionally(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return result;
    }

    private static void assertFailsWithIo(CompletableFuture<Object> result) {
        ExecutionException failure = assertThrows(ExecutionException.class, () -> result.get(50, TimeUnit.SECONDS));
        assertTrue(failure.getCause() instanceof IOException, () -> String.valueOf(failure.getCause()));
    }
}
