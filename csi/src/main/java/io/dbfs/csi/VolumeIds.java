package io.dbfs.csi;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Ids of volumes and of their snapshots, which are the names of their directories. */
final class VolumeIds {
    private static final Pattern VALID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    private VolumeIds() {}

    /**
     * Derives a volume's id from its name. A name of the form that Kubernetes generates is used unchanged, and a name
     * with other characters is replaced by its digest.
     */
    static String of(String name) {
        return isValid(name) ? name : "volume-" + Hashing.sha256().hashString(name, StandardCharsets.UTF_8);
    }

    /** Returns whether this is a valid volume id. A valid id cannot escape the directory of volumes. */
    static boolean isValid(String id) {
        return VALID.matcher(id).matches();
    }
}
