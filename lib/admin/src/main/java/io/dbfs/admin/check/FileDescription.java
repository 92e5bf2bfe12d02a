package io.dbfs.admin.check;

import io.dbfs.admin.json.JsonText;
import io.dbfs.admin.tree.UsageRow;
import io.dbfs.proto.ChunkInfo;
import io.dbfs.proto.Inode;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a file or directory. The JSON format: fields may be added, but not changed or removed.
 *
 * @param inode as text: JSON numbers do not hold 64 bits everywhere
 * @param created null if it was not recorded
 * @param directory the usage of a directory; null for others
 * @param contents of a regular file; null for others
 */
public record FileDescription(
        String path,
        String inode,
        String type,
        String mode,
        long uid,
        long gid,
        int links,
        @Nullable String created,
        String changed,
        @Nullable UsageRow directory,
        @Nullable Contents contents) {

    /**
     * The contents of a regular file.
     *
     * @param chunks stored units of data
     * @param inlineBytes small pieces that are in the cluster's metadata
     * @param copies wanted of each chunk that is not encoded
     * @param encodedChunks those of the chunks that are erasure-coded
     */
    public record Contents(
            String cluster,
            long version,
            long bytes,
            long allocatedBytes,
            int chunks,
            long inlineBytes,
            int copies,
            long encodedChunks) {

        static Contents of(FileChunks file, UsageRow usage) {
            return new Contents(
                    file.cluster().getName(),
                    file.version(),
                    usage.bytes(),
                    usage.allocatedBytes(),
                    file.chunks().size(),
                    file.inlineBytes(),
                    file.replicas(),
                    file.chunks().stream().filter(ChunkInfo::hasStripe).count());
        }
    }

    static FileDescription of(String path, Inode inode, @Nullable UsageRow directory, @Nullable Contents contents) {
        return new FileDescription(
                path,
                Long.toUnsignedString(inode.getId()),
                inode.getType().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                JsonText.mode(inode.getMode()),
                Integer.toUnsignedLong(inode.getUid()),
                Integer.toUnsignedLong(inode.getGid()),
                inode.getLinkCount(),
                inode.getBirthNanos() == 0 ? null : JsonText.time(inode.getBirthNanos()),
                JsonText.time(inode.getCtimeNanos()),
                directory,
                contents);
    }
}
