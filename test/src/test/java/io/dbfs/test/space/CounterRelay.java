package io.dbfs.test.space;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.util.concurrent.Uninterruptibles;
import io.dbfs.common.DurableFiles;
import io.dbfs.test.harness.Await;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Two programs that pass a counter over a socket. The first syncs each number to its file and sends it. The second syncs it to its own
 * file, renames a marker after it, and replies. Only the socket orders these steps, so the filesystem cannot know their dependency.
 */
final class CounterRelay implements AutoCloseable {
    private static final String MARKER = "marker-";

    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final List<Future<?>> programs = new ArrayList<>();
    private final AtomicLong completed = new AtomicLong();
    private volatile boolean stopping;

    CounterRelay(Path first, Path second) throws IOException {
        Files.createFile(second.resolveSibling(MARKER + 0));
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Socket sender = new Socket(listener.getInetAddress(), listener.getLocalPort());
            Socket receiver = listener.accept();
            programs.add(threads.submit(() -> lead(first, sender)));
            programs.add(threads.submit(() -> follow(second, receiver)));
        }
    }

    private long lead(Path path, Socket socket) throws IOException {
        try (socket;
                FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            while (!stopping) {
                sync(file, completed.get() + 1);
                socket.getOutputStream().write(1);
                if (socket.getInputStream().read() < 0) {
                    throw new EOFException("the second program has failed");
                }
                completed.incrementAndGet();
            }
        }
        return completed.get();
    }

    private static long follow(Path path, Socket socket) throws IOException {
        long number = 0;
        try (socket;
                FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            while (socket.getInputStream().read() >= 0) {
                sync(file, ++number);
                Files.move(path.resolveSibling(MARKER + (number - 1)), path.resolveSibling(MARKER + number));
                DurableFiles.sync(path.resolveSibling("."));
                socket.getOutputStream().write(1);
            }
        }
        return number;
    }

    private static void sync(FileChannel file, long number) throws IOException {
        file.write(ByteBuffer.allocate(Long.BYTES).putLong(0, number), 0);
        file.force(false);
    }

    /** Waits until another number has been synced everywhere, and returns it. */
    long awaitStep() {
        long before = completed.get();
        Await.until("the counter advances", Duration.ofSeconds(90), () -> {
            for (Future<?> program : programs) {
                if (program.isDone()) {
                    program.get();
                }
            }
            return completed.get() > before;
        });
        return completed.get();
    }

    static long read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        return bytes.length == 0 ? 0 : ByteBuffer.wrap(bytes).getLong();
    }

    static long marker(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            List<String> markers = entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> name.startsWith(MARKER))
                    .toList();
            assertEquals(1, markers.size(), markers::toString);
            return Long.parseLong(markers.get(0).substring(MARKER.length()));
        }
    }

    @Override
    public void close() throws ExecutionException {
        stopping = true;
        threads.shutdown();
        for (Future<?> program : programs) {
            Uninterruptibles.getUninterruptibly(program);
        }
    }
}
