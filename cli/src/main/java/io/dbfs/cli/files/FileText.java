package io.dbfs.cli.files;

import com.google.protobuf.ByteString;
import io.dbfs.cli.base.NameOutput;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileType;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/** Attributes of files as text, in the form of ls(1). */
final class FileText {
    private static final int SET_UID = 04000;
    private static final int SET_GID = 02000;
    private static final int STICKY = 01000;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneId.systemDefault());

    private FileText() {}

    /** A line of a long listing. */
    static String line(FileInfo file, NameOutput names) {
        return String.format(
                Locale.ROOT,
                "%s %3d %5s %5s %12d %s %s",
                permissions(file),
                file.getLinks(),
                Integer.toUnsignedString(file.getUid()),
                Integer.toUnsignedString(file.getGid()),
                file.getSize(),
                time(file.getMtimeNanos()),
                name(file, names));
    }

    /** The path, and where a symbolic link leads. */
    static String name(FileInfo file, NameOutput names) {
        String path = names.name(file.getPath());
        return file.getType() == FileType.SYMLINK ? path + names.arrow() + names.name(file.getTarget()) : path;
    }

    /** Returns the tags of a file as NAME=VALUE, sorted by name. */
    static List<String> tags(FileInfo file, NameOutput names) {
        return new TreeMap<>(file.getTagsMap())
                .entrySet().stream()
                        .map(tag ->
                                names.name(ByteString.copyFromUtf8(tag.getKey())) + "=" + names.name(tag.getValue()))
                        .toList();
    }

    /** Type and permissions, such as {@code drwxr-xr-t}. */
    static String permissions(FileInfo file) {
        int mode = file.getMode();
        char type = switch (file.getType()) {
            case DIRECTORY -> 'd';
            case SYMLINK -> 'l';
            case REGULAR -> '-';
            case OTHER, FILE_TYPE_UNSPECIFIED, UNRECOGNIZED -> '?';
        };
        return type
                + triple(mode >> 6, (mode & SET_UID) != 0, 's')
                + triple(mode >> 3, (mode & SET_GID) != 0, 's')
                + triple(mode, (mode & STICKY) != 0, 't');
    }

    private static String triple(int bits, boolean special, char letter) {
        boolean executes = (bits & 1) != 0;
        char last = special ? (executes ? letter : Character.toUpperCase(letter)) : executes ? 'x' : '-';
        return ((bits & 4) != 0 ? "r" : "-") + ((bits & 2) != 0 ? "w" : "-") + last;
    }

    /** Formats a time in the local time zone, to the minute. */
    static String time(long epochNanos) {
        return TIME.format(Instant.EPOCH.plusNanos(epochNanos));
    }
}
