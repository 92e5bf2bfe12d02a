package io.dbfs.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The user and groups of this process, as gateways expect them: {@code uid:gid[,gid...]}. */
public final class CallerIds {
    /** The IDs are listed in the order real, effective, saved and filesystem. */
    private static final int EFFECTIVE = 1;

    private CallerIds() {}

    /**
     * Returns the IDs of this process. It reads a file, because loading a native library would take longer than most
     * commands do.
     */
    public static String ofProcess() throws IOException {
        return of(Files.readAllLines(Path.of("/proc/self/status")));
    }

    /** Returns the umask of this process. Unlike umask(2), this does not change it. */
    public static int umask() throws IOException {
        return Integer.parseInt(
                values(Files.readAllLines(Path.of("/proc/self/status")), "Umask:")
                        .get(0),
                8);
    }

    /** The ids in the lines of a {@code /proc/PID/status}; see proc(5). */
    public static String of(List<String> status) throws IOException {
        Set<String> groups = new LinkedHashSet<>();
        groups.add(values(status, "Gid:").get(EFFECTIVE));
        groups.addAll(values(status, "Groups:"));
        return values(status, "Uid:").get(EFFECTIVE) + ":" + String.join(",", groups);
    }

    private static List<String> values(List<String> status, String key) throws IOException {
        for (String line : status) {
            if (line.startsWith(key)) {
                List<String> values = new ArrayList<>(
                        List.of(line.substring(key.length()).strip().split("\\s+")));
                values.remove("");
                return values;
            }
        }
        throw new IOException("/proc/self/status: no line " + key);
    }
}
