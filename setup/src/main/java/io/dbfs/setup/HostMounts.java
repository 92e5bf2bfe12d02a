package io.dbfs.setup;

import io.dbfs.admin.connection.Addresses;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.daemon.MountPlan;
import io.dbfs.host.HostSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans mounts with the settings of this host. */
public final class HostMounts {
    /** Stands for the supernodes of the system that this host has joined. */
    public static final String ANY_SOURCE = "dbfs";

    private HostMounts() {}

    /** Returns the plan for a source, which is a list of addresses or {@link #ANY_SOURCE}. */
    public static MountPlan plan(String source, Path mountPoint, List<String> given) {
        HostSettings host = HostSettings.current();
        // fstab(5) needs something in place of the supernodes.
        boolean fromHost = source.equals(ANY_SOURCE) && !host.supernodes().isEmpty();
        if (source.equals(ANY_SOURCE) && !fromHost) {
            throw CommandFailure.usage(
                    "this host has not joined a system (expected: the addresses of the supernode in place of "
                            + ANY_SOURCE + ", or dbfs join first)");
        }
        List<String> options = new ArrayList<>(given);
        host.security().ifPresent(path -> options.add(0, SecurityDirectory.SETTING.key() + "=" + path));
        return MountPlan.of(
                Optional.empty(),
                Optional.of(fromHost ? host.supernodes() : Addresses.parse("SUPERNODES", source)),
                Optional.of(mountPoint),
                options);
    }
}
