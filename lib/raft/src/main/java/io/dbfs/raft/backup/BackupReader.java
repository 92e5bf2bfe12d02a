package io.dbfs.raft.backup;

import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.DirectoryLabel;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.BackupFrame;
import io.dbfs.proto.BackupHeader;
import io.dbfs.proto.StateRecord;
import io.dbfs.proto.StateRecords;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Reads and checks a file of a backup. Not thread-safe. */
public final class BackupReader implements AutoCloseable {
    private final Path path;
    private final FileChannel in;
    private final BackupHeader header;
    private final LongConsumer progress;
    private Optional<BackupCipher> cipher = Optional.empty();
    private long records;

    private BackupReader(Path path, FileChannel in, LongConsumer progress) throws IOException {
        this.path = path;
        this.in = in;
        this.progress = progress;
        boolean encrypted = BackupFile.readBeginning(in, path);
        BackupFrame first = BackupFile.read(in, path, Optional.empty());
        if (!first.hasHeader() || first.getHeader().hasEncryption() != encrypted) {
            throw BackupFile.damaged(path, 0);
        }
        header = first.getHeader();
        progress.accept(in.position());
    }

    /** Where a backup has the state of a group. */
    public static Path file(Path directory, String group) {
        return directory.resolve(group + BackupFile.SUFFIX);
    }

    /**
     * Opens the file of a group.
     *
     * @param progress receives the bytes of each part that is read
     * @throws IOException if it is missing, damaged, or of another group; the message is one line
     */
    public static BackupReader open(Path directory, String group, LongConsumer progress) throws IOException {
        return open(directory, group, BackupKey.NONE, progress);
    }

    /** Reads the header of a group's file, which needs no key. It is not authenticated. */
    public static BackupHeader header(Path directory, String group) throws IOException {
        try (BackupReader reader = open(directory, group, (file, header) -> Optional.empty(), bytes -> {})) {
            return reader.header;
        }
    }

    /** Opens the file of a group with a key. */
    public static BackupReader open(Path directory, String group, BackupKey key, LongConsumer progress)
            throws IOException {
        Path path = file(directory, group);
        if (Files.notExists(path)) {
            throw new IOException(path + ": missing (expected: a complete directory created by dbfs backup create)");
        }
        FileChannel in = FileChannel.open(path);
        try {
            BackupReader reader = new BackupReader(path, in, progress);
            if (!reader.header.getGroup().equals(group)) {
                throw new IOException(path + ": has the state of " + Quoting.line(reader.header.getGroup())
                        + " (expected: " + group + ")");
            }
            reader.cipher = key.open(path, reader.header).map(box -> new BackupCipher(box, reader.header));
            return reader;
        } catch (IOException | RuntimeException e) {
            in.close();
            throw e;
        }
    }

    public BackupHeader header() {
        return header;
    }

    /**
     * Checks that the backup may be restored into a server's directories.
     *
     * @throws DataDirectoryException if they belong to another system
     */
    public void requireSystemOf(List<Path> directories) throws IOException {
        String stored = SystemIdentity.storedIn(directories);
        if (SystemIdentity.conflict(stored, header.getSystemId())) {
            throw new DataDirectoryException(
                    path + " is a backup of system " + Quoting.line(header.getSystemId()) + ", but "
                            + directories.get(0) + " belongs to system " + stored
                            + "; use a backup of that system, or restore into an empty directory");
        }
    }

    /** Records in a restored server's directories that they belong to the backup's system, if it had an id. */
    public void label(List<Path> directories) throws IOException {
        if (!header.getSystemId().isEmpty()) {
            for (Path directory : directories) {
                DirectoryLabel.SYSTEM.write(directory, header.getSystemId());
            }
        }
    }

    /**
     * The next records; empty at the end of a complete file.
     *
     * @throws IOException if the file is damaged or incomplete
     */
    public Optional<StateRecords> next() throws IOException {
        long position = in.position();
        BackupFrame frame = BackupFile.read(in, path, cipher);
        progress.accept(in.position() - position);
        if (frame.hasRecords()) {
            records += frame.getRecords().getRecordsCount();
            return Optional.of(frame.getRecords());
        }
        if (!frame.hasTrailer() || frame.getTrailer().getRecords() != records || in.position() != in.size()) {
            throw BackupFile.damaged(path, position);
        }
        return Optional.empty();
    }

    /** Reads the whole rest, which checks it. */
    public void forEach(Visitor visitor) throws IOException {
        for (Optional<StateRecords> some = next(); some.isPresent(); some = next()) {
            for (StateRecord record : some.get().getRecordsList()) {
                visitor.visit(record.getKey().toByteArray(), record.getValue().toByteArray());
            }
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /** Receives records. */
    @FunctionalInterface
    public interface Visitor {
        /** Receives one record of the state. */
        void visit(byte[] key, byte[] value);
    }
}
