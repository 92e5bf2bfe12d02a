package io.dbfs.backup;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.ByteString;
import io.dbfs.admin.tree.DiskPolicyView;
import io.dbfs.admin.tree.ErasurePolicyView;
import io.dbfs.common.Caller;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.InodeId;
import io.dbfs.common.InodeType;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.text.ByteText;
import io.dbfs.proto.Inode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The JSON document of a backup that holds the settings, and whatever restic does not store about single files. The component names of
 * the records are the format. In all strings, "%" and the bytes that are not UTF-8 are percent-encoded. There can be millions of
 * entries, so they are streamed.
 */
public record Manifest(Path file) {
    private static final int FORMAT = 1;

    private static final Gson JSON = new GsonBuilder()
            .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
            .disableHtmlEscaping()
            .registerTypeAdapter(String.class, new PercentEncoding().nullSafe())
            .create();

    /**
     * The additions for one path. A directory precedes its entries.
     *
     * @param flags the bits of ioctl_iflags(2)
     * @param policy present if it differs from that of the parent directory
     * @param node present if restic does not restore the file exactly, so that it must be created again
     * @param xattrs those that restic has not stored; all of them for a node
     * @param unreadable why the path is missing from the backup, or incomplete
     */
    public record Entry(
            String path,
            @Nullable Integer flags,
            @Nullable Policy policy,
            @Nullable Node node,
            @Nullable List<Xattr> xattrs,
            @Nullable String unreadable) {
        public static Entry unreadable(String path, String reason) {
            return new Entry(path, null, null, null, null, reason);
        }

        public boolean isEmpty() {
            return flags == null && policy == null && node == null && xattrs == null && unreadable == null;
        }
    }

    /** The policy of a directory or a regular file. A replica count of 0 stands for the cluster's default. */
    public record Policy(
            boolean directory,
            int replicas,
            boolean mirrored,
            @Nullable DiskPolicyView disks,
            @Nullable ErasurePolicyView erasure) {
        public static Policy of(boolean directory, Inode inode) {
            return new Policy(
                    directory,
                    inode.getStorageClass().getReplicas(),
                    inode.getMirrored(),
                    DiskPolicyView.of(inode.getStorageClass().getDisks()),
                    ErasurePolicyView.of(inode.getStorageClass().getErasure()));
        }
    }

    /** A symbolic link or a special file. The mode includes the type, and hard links have the same inode number. */
    public record Node(
            long inode,
            int links,
            int mode,
            long uid,
            long gid,
            long device,
            long mtimeNanos,
            @Nullable String target) {
        public boolean isSocket() {
            return (mode & ~07777) == InodeType.SOCKET.formatBits();
        }
    }

    /** An extended attribute. */
    public record Xattr(String name, String base64) {
        public static Xattr read(FileSystem files, InodeId inode, byte[] name) {
            return new Xattr(
                    ByteText.decode(ByteString.copyFrom(name)),
                    Base64.getEncoder().encodeToString(files.getXattr(Caller.ROOT, inode, name)));
        }

        public void write(FileSystem files, InodeId inode) {
            files.setXattr(
                    Caller.ROOT,
                    inode,
                    ByteText.encode(name).toByteArray(),
                    Base64.getDecoder().decode(base64),
                    FileSystem.XattrMode.CREATE_OR_REPLACE);
        }
    }

    /** Writes the document, with the entries that a producer passes to its argument. */
    public void write(SystemSettings settings, Consumer<Consumer<Entry>> producer) throws IOException {
        try (JsonWriter out = new JsonWriter(Files.newBufferedWriter(file))) {
            out.setIndent("  ");
            out.beginObject().name("format").value(FORMAT).name("settings");
            JSON.toJson(settings, SystemSettings.class, out);
            out.name("entries").beginArray();
            producer.accept(entry -> {
                try {
                    out.jsonValue(JSON.toJson(entry));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            out.endArray().endObject();
        }
    }

    public SystemSettings settings() throws IOException {
        try (JsonReader in = new JsonReader(Files.newBufferedReader(file))) {
            seek(in, "settings");
            return JSON.fromJson(in, SystemSettings.class);
        }
    }

    public void forEach(Consumer<Entry> visitor) throws IOException {
        try (JsonReader in = new JsonReader(Files.newBufferedReader(file))) {
            seek(in, "entries");
            in.beginArray();
            while (in.hasNext()) {
                visitor.accept(JSON.fromJson(in, Entry.class));
            }
        }
    }

    private static void seek(JsonReader in, String member) throws IOException {
        in.beginObject();
        if (!in.nextName().equals("format") || in.nextInt() != FORMAT) {
            throw CommandFailure.failed(
                    "a later release of DBFS has created this backup; upgrade DBFS, or use `restic restore`");
        }
        while (!in.nextName().equals(member)) {
            in.skipValue();
        }
    }

    /** Converts the strings of {@link ByteText}, whose raw bytes are surrogates. */
    private static final class PercentEncoding extends TypeAdapter<String> {
        private static final Pattern SPECIAL = Pattern.compile("[%\\p{Cs}]");
        private static final Pattern ENCODED = Pattern.compile("%(25|[89a-f][0-9a-f])");

        @Override
        public void write(JsonWriter out, String text) throws IOException {
            out.value(SPECIAL.matcher(text)
                    .replaceAll(found -> "%"
                            + HexFormat.of()
                                    .formatHex(ByteText.encode(found.group()).toByteArray())));
        }

        @Override
        public String read(JsonReader in) throws IOException {
            return ENCODED.matcher(in.nextString())
                    .replaceAll(found -> ByteText.decode(ByteString.fromHex(found.group(1))));
        }
    }
}
