package io.dbfs.raft.jraft.storage;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The length and CRC32C of a file in a Raft snapshot. Together with the file's name, they identify its contents. */
record FileChecksum(long bytes, long crc) {
    private static final Pattern TEXT = Pattern.compile("([0-9]{1,15})-([0-9a-f]{1,8})");
    private static final int BUFFER_BYTES = 64 << 10;

    /** Reads the whole file. */
    static FileChecksum of(Path file) throws IOException {
        CRC32C crc = new CRC32C();
        byte[] buffer = new byte[BUFFER_BYTES];
        long bytes = 0;
        try (InputStream in = Files.newInputStream(file)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                crc.update(buffer, 0, count);
                bytes += count;
            }
        }
        return new FileChecksum(bytes, crc.getValue());
    }

    /** The checksum in a snapshot's list of files. It is empty if an earlier release took the snapshot. */
    static Optional<FileChecksum> in(@Nullable Message fileMeta) {
        Matcher text = TEXT.matcher(fileMeta instanceof LocalFileMeta meta ? meta.getChecksum() : "");
        return text.matches()
                ? Optional.of(new FileChecksum(Long.parseLong(text.group(1)), Long.parseLong(text.group(2), 16)))
                : Optional.empty();
    }

    /** The entry for a snapshot's list of files. */
    LocalFileMeta toMeta() {
        return LocalFileMeta.newBuilder().setChecksum(toString()).build();
    }

    @Override
    public String toString() {
        return bytes + "-" + Long.toHexString(crc);
    }
}
