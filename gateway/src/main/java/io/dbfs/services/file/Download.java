package io.dbfs.services.file;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.dbfs.common.Attributes;
import io.dbfs.common.InodeId;
import io.dbfs.services.path.FilePath;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;

/** A file that is being downloaded. Used by one thread at a time. */
public final class Download implements AutoCloseable {
    private final FilePath path;
    private final FileAccess file;
    private final DownloadCache cache;
    private final long version;
    private final Optional<ByteString> cached;
    /** The bytes read from the start of the file, which are cached when the download completes. */
    private ByteString collected = ByteString.EMPTY;
    /** The cache space reserved for the collected bytes. */
    private long reservedBytes;

    Download(FilePath path, FileAccess file, DownloadCache cache) {
        this.path = path;
        this.file = file;
        this.cache = cache;
        this.version = file.version();
        this.cached = cache.get(file.inode(), version);
    }

    public InodeId inode() {
        return file.inode();
    }

    /** The file as it is now. */
    public FileEntry entry() {
        Attributes now = file.attributesForClient();
        return new FileEntry(path, now, ByteString.EMPTY, Map.of());
    }

    /** At most {@code bytes} from an offset on; fewer at the end of the file. */
    public ByteString read(long offset, int bytes) {
        if (cached.isPresent()) {
            int size = cached.get().size();
            int from = (int) Math.min(offset, size);
            return cached.get().substring(from, (int) Math.min((long) from + bytes, size));
        }
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        int read = file.read(offset, buffer);
        ByteString part = UnsafeByteOperations.unsafeWrap(buffer.array(), 0, read);
        collect(offset, part);
        return part;
    }

    private void collect(long offset, ByteString part) {
        if (offset != collected.size()) {
            return;
        }
        long size = file.attributes().sizeBytes();
        if (reservedBytes == 0 && offset == 0 && cache.reserve(size)) {
            reservedBytes = size;
        }
        if (offset + part.size() > reservedBytes) {
            return;
        }
        collected = collected.concat(part);
        if (collected.size() == size) {
            ByteString whole = collected;
            stopCollecting();
            if (file.version() == version) {
                cache.put(file.inode(), version, whole);
            }
        }
    }

    private void stopCollecting() {
        collected = ByteString.EMPTY;
        if (reservedBytes > 0) {
            cache.release(reservedBytes);
            reservedBytes = 0;
        }
    }

    @Override
    public void close() {
        stopCollecting();
        file.close();
    }
}
