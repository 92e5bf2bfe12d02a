package io.dbfs.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Writes and reads files of the size of photos and documents. Each thread has a directory. The results are files per second. */
record MediumFiles(int kibibytes, int threads, int filesPerThread) {
    String id() {
        return kibibytes + "KiB-" + threads;
    }

    String label() {
        return "files of " + kibibytes + " KiB, " + threads + (threads == 1 ? " thread" : " threads");
    }

    /** Syncs the last file of each thread, so that the time includes what DBFS stores in the background. */
    double write(Path parent) throws IOException {
        ByteBuffer noise = Transfer.noise(kibibytes << 10);
        return rate(thread -> {
            Path directory = Files.createDirectory(directory(parent, thread));
            for (int i = 0; i < filesPerThread; i++) {
                try (FileChannel file = FileChannel.open(
                        directory.resolve("f" + i), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                    file.write(noise.duplicate().clear());
                    if (i == filesPerThread - 1) {
                        file.force(/* metaData= */ true);
                    }
                }
            }
        });
    }

    double readInOrder(Path parent) throws IOException {
        return read(parent, numbers());
    }

    double readShuffled(Path parent) throws IOException {
        List<Integer> order = new ArrayList<>(numbers());
        Collections.shuffle(order, new Random(0));
        return read(parent, order);
    }

    private List<Integer> numbers() {
        return IntStream.range(0, filesPerThread).boxed().toList();
    }

    private double read(Path parent, List<Integer> order) throws IOException {
        return rate(thread -> {
            for (int number : order) {
                Path file = directory(parent, thread).resolve("f" + number);
                if (Files.readAllBytes(file).length != kibibytes << 10) {
                    throw new IOException(file + ": the size differs from what was written");
                }
            }
        });
    }

    private double rate(Pace.Step thread) throws IOException {
        return threads * filesPerThread / BenchSteps.inParallel(threads, thread);
    }

    private Path directory(Path parent, int thread) {
        return parent.resolve(id() + "-" + thread);
    }
}
