package io.dbfs.raft.backup;

import io.dbfs.proto.BackupFrame;
import io.dbfs.proto.BackupHeader;
import io.dbfs.proto.BackupTrailer;
import io.dbfs.proto.StateRecords;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/** Writes the state of one group to a file that only its owner can read: it has hashes of tokens, and encrypted keys. Not thread-safe. */
public final class BackupWriter implements Closeable {
    /** Syncing a large file only at its end could stall a Raft log on the same disk for seconds. */
    private static final long UNSYNCED_BYTES_MAX = 16 << 20;

    private final FileChannel out;
    private final Optional<BackupCipher> cipher;
    private long records;
    private long syncedBytes;

    private BackupWriter(FileChannel out, Optional<BackupCipher> cipher) {
        this.out = out;
        this.cipher = cipher;
    }

    /** Creates the file of a group in a directory, where it must not exist. */
    public static BackupWriter create(Path directory, BackupHeader header) throws IOException {
        return create(directory, header, BackupKey.NONE);
    }

    /** Creates a file that is encrypted if the header says so. */
    static BackupWriter create(Path directory, BackupHeader header, BackupKey key) throws IOException {
        Optional<BackupCipher> cipher = key.open(directory, header).map(box -> new BackupCipher(box, header));
        FileChannel out = FileChannel.open(
                BackupReader.file(directory, header.getGroup()),
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            BackupFile.writeBeginning(out, cipher.isPresent());
            BackupFile.write(out, BackupFrame.newBuilder().setHeader(header).build(), Optional.empty());
            return new BackupWriter(out, cipher);
        } catch (IOException | RuntimeException e) {
            out.close();
            throw e;
        }
    }

    /** Appends records, in the order of their keys. */
    public void add(StateRecords added) throws IOException {
        BackupFile.write(out, BackupFrame.newBuilder().setRecords(added).build(), cipher);
        records += added.getRecordsCount();
        if (out.position() - syncedBytes >= UNSYNCED_BYTES_MAX) {
            out.force(false);
            syncedBytes = out.position();
        }
    }

    /** Completes the file, and makes it durable. */
    public void finish() throws IOException {
        BackupTrailer trailer = BackupTrailer.newBuilder().setRecords(records).build();
        BackupFile.write(out, BackupFrame.newBuilder().setTrailer(trailer).build(), cipher);
        out.force(true);
    }

    /** Without {@link #finish} the file is no valid backup. */
    @Override
    public void close() throws IOException {
        out.close();
    }
}
