package io.dbfs.services.file;

import com.google.protobuf.ByteString;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.FileUser;
import io.dbfs.common.access.InodeAccess;
import io.dbfs.common.access.XattrRules;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.XattrMode;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** Tags of files: extended attributes {@code user.tag.*}, which programs on a mount see as such. */
final class Tags {
    private static final String PREFIX = "user.tag.";

    private Tags() {}

    static Map<String, ByteString> of(FileSystem fileSystem, InodeId inode) {
        Map<String, ByteString> tags = new TreeMap<>();
        for (byte[] name : fileSystem.listXattrs(Caller.ROOT, inode)) {
            String text = new String(name, StandardCharsets.UTF_8);
            if (text.startsWith(PREFIX)) {
                tags.put(
                        text.substring(PREFIX.length()),
                        ByteString.copyFrom(fileSystem.getXattr(Caller.ROOT, inode, name)));
            }
        }
        return tags;
    }

    /** Checks that a user may change the tags of an inode. */
    static void requireWrite(FileUser user, InodeAccess inode) {
        XattrRules.requireWrite(user, inode, ByteString.copyFromUtf8(PREFIX));
    }

    /** Sets tags; an empty value deletes one. */
    static void change(FileSystem fileSystem, InodeId inode, Map<String, ByteString> changes) {
        changes.forEach((tag, value) -> {
            if (tag.isEmpty()) {
                throw new FsException(Errno.EINVAL, "a tag without a name");
            }
            byte[] name = (PREFIX + tag).getBytes(StandardCharsets.UTF_8);
            if (value.isEmpty()) {
                remove(fileSystem, inode, name);
            } else {
                fileSystem.setXattr(Caller.ROOT, inode, name, value.toByteArray(), XattrMode.CREATE_OR_REPLACE);
            }
        });
    }

    private static void remove(FileSystem fileSystem, InodeId inode, byte[] name) {
        try {
            fileSystem.removeXattr(Caller.ROOT, inode, name);
        } catch (FsException e) {
            if (e.errno() != Errno.ENODATA) {
                throw e;
            }
        }
    }
}
