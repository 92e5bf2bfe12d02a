package io.dbfs.admin.json;

import com.google.protobuf.ByteString;
import io.dbfs.files.FileInfo;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A file as JSON. The component names are the format: they may be added, but not changed or removed.
 *
 * @param path bytes that are not UTF-8 are shown as {@code \\xff}
 * @param mode octal
 * @param target of a symbolic link; null for others
 */
public record ListedFile(
        String path,
        String type,
        long inode,
        long size,
        String mode,
        long uid,
        long gid,
        int links,
        String mtime,
        String ctime,
        @Nullable String target,
        Map<String, String> tags) {

    public static ListedFile of(FileInfo file) {
        return new ListedFile(
                JsonText.path(file.getPath()),
                file.getType().name().toLowerCase(Locale.ROOT),
                file.getInode(),
                file.getSize(),
                JsonText.mode(file.getMode()),
                Integer.toUnsignedLong(file.getUid()),
                Integer.toUnsignedLong(file.getGid()),
                file.getLinks(),
                JsonText.time(file.getMtimeNanos()),
                JsonText.time(file.getCtimeNanos()),
                file.getTarget().isEmpty() ? null : JsonText.path(file.getTarget()),
                tags(file));
    }

    /** The tags of a file, sorted by name. */
    static Map<String, String> tags(FileInfo file) {
        Map<String, String> tags = new TreeMap<>();
        for (Map.Entry<String, ByteString> tag : file.getTagsMap().entrySet()) {
            tags.put(tag.getKey(), tag.getValue().toStringUtf8());
        }
        return tags;
    }
}
