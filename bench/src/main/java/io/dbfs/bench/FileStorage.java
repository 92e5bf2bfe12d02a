package io.dbfs.bench;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.protobuf.ByteString;
import io.dbfs.files.Destination;
import io.dbfs.services.client.FilesClient;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** A place to and from which whole files are copied. Thread-safe. */
interface FileStorage {
    /** Returns when the file is durable. */
    void put(Path source, String name) throws IOException;

    void get(String name, Path target) throws IOException;

    void remove(String name) throws IOException;

    /** A directory of a mount or of the local disk. It copies with the request size of {@code cp}. */
    record InDirectory(Path directory) implements FileStorage {
        private static final int REQUEST_BYTES = 256 << 10;

        @Override
        public void put(Path source, String name) throws IOException {
            try (FileChannel out = FileChannel.open(directory.resolve(name), CREATE, TRUNCATE_EXISTING, WRITE)) {
                copy(source, out);
                out.force(true);
            }
        }

        @Override
        public void get(String name, Path target) throws IOException {
            try (FileChannel out = FileChannel.open(target, CREATE, TRUNCATE_EXISTING, WRITE)) {
                copy(directory.resolve(name), out);
            }
        }

        private static void copy(Path source, FileChannel out) throws IOException {
            ByteBuffer buffer = ByteBuffer.allocateDirect(REQUEST_BYTES);
            try (FileChannel in = FileChannel.open(source)) {
                while (in.read(buffer.clear()) >= 0) {
                    Transfer.writeFully(out, buffer.flip());
                }
            }
        }

        @Override
        public void remove(String name) throws IOException {
            Files.delete(directory.resolve(name));
        }
    }

    /** A gateway, used as the file commands use it. */
    record AtGateway(FilesClient client) implements FileStorage, Closeable {
        @Override
        public void put(Path source, String name) throws IOException {
            Destination destination = Destination.newBuilder()
                    .setPath(path(name))
                    .setSize(Files.size(source))
                    .build();
            client.upload(
                    offset -> Channels.newInputStream(FileChannel.open(source).position(offset)),
                    destination,
                    sent -> {});
        }

        @Override
        public void get(String name, Path target) throws IOException {
            try (OutputStream out = Files.newOutputStream(target)) {
                client.download(path(name), 0, out, received -> {});
            }
        }

        @Override
        public void remove(String name) {
            client.delete(path(name), false);
        }

        private static ByteString path(String name) {
            return ByteString.copyFromUtf8("/" + name);
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
