package io.dbfs.common.access;

import io.dbfs.common.InodeId;
import java.util.regex.Pattern;

/**
 * Names of the exports that the storage driver creates. Certificates refer to an export by name, and inode ids are never reused: a name
 * that contains the id cannot be pointed at another directory.
 */
public final class VolumeExportName {
    private static final String PREFIX = "csi-";
    private static final Pattern RESERVED = Pattern.compile(PREFIX + "[0-9]+");

    private VolumeExportName() {}

    /** The name for a volume's directory. */
    public static String of(InodeId directory) {
        return PREFIX + Long.toUnsignedString(directory.value());
    }

    /** Whether a name has this form. */
    public static boolean matches(String name) {
        return RESERVED.matcher(name).matches();
    }
}
