package io.dbfs.csi;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Ids of volumes and of their snapshots, which are the names of their directories. */
final class VolumeIds {
    private static final Pattern VALID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    private VolumeIds() {}

    /**
     * The id of the volume that was given this name, always the same: the name itself, as Kubernetes chooses them, or a digest of one that
     * has other characters.
     */
    static String of(String name) {
        return isValid(name) ? name : "volume-" + Hashing.sha256().hashString(name, StandardCharsets.UTF_8);
    }

    /** Whether a volume can have this id: then it leads nowhere but into the directory of volumes. */
    static boolean isValid(String id) {
        return VALID.matcher(id).matches();
    }
}
