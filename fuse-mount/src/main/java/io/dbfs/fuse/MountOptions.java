package io.dbfs.fuse;

import io.dbfs.common.fs.AccessTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Mount options. The defaults depend on the user: root gets the behaviour of a local filesystem (other users, devices and set-uid
 * programs), other users get what fusermount(1) allows.
 *
 * @param source the source shown in the mount table, by which mount(8) recognizes entries of /etc/fstab that are already mounted
 * @param adapter the FUSE adapter
 * @param flags further mount(8) flags such as "ro" or "noexec", in the order given
 * @param allowOther whether other users may access the mount
 * @param defaultPermissions whether the kernel checks mode bits, owner and group; if not, nothing does, and only the mounting
 *     user has access
 * @param attributesValidNanos the kernel's attribute cache timeout, overriding the filesystem's
 * @param entryValidNanos the kernel's name cache timeout, overriding the filesystem's
 * @param directoryTimes when listing a directory updates its atime
 * @param maxBackground maximum number of asynchronous requests, 1 to 65535; above it the kernel delays RELEASE after close(2) has
 *     returned, and locks outlive their descriptors
 */
public record MountOptions(
        String source,
        Adapter adapter,
        List<String> flags,
        Optional<Boolean> allowOther,
        boolean defaultPermissions,
        OptionalLong attributesValidNanos,
        OptionalLong entryValidNanos,
        int maxBackground,
        AccessTimes accessTimes,
        AccessTimes directoryTimes) {
    /** The options for an empty text. */
    public static final MountOptions DEFAULTS = new MountOptions(
            "dbfs",
            Adapter.KERNEL,
            List.of(),
            Optional.empty(),
            /* defaultPermissions= */ true,
            OptionalLong.empty(),
            OptionalLong.empty(),
            512,
            AccessTimes.RELATIVE,
            AccessTimes.RELATIVE);

    public MountOptions {
        flags = List.copyOf(flags);
        if (maxBackground < 1 || maxBackground > 0xffff) {
            throw new MountException("max_background=" + maxBackground + " (expected: 1 to 65535)");
        }
        if (!defaultPermissions && allowOther.orElse(false)) {
            throw new MountException("mount options allow_other and nodefault_permissions together"
                    + " (expected: at most one of them, since other users' permissions would not be checked)");
        }
    }

    /**
     * Reads the text after {@code -o}: options separated by commas, the last of conflicting ones wins.
     *
     * @throws MountException for an unknown option or a wrong value, naming it and what is expected
     */
    public static MountOptions parse(String text) {
        return parse(text, List.of());
    }

    /**
     * Parses the options that remain after the caller has removed its own.
     *
     * @param others the keys of the caller's options, which are listed in the error for an unknown option
     */
    public static MountOptions parse(String text, List<String> others) {
        return OptionText.parse(text, others);
    }

    /** Returns a copy with another source in the mount table. */
    public MountOptions withSource(String value) {
        return new MountOptions(
                value,
                adapter,
                flags,
                allowOther,
                defaultPermissions,
                attributesValidNanos,
                entryValidNanos,
                maxBackground,
                accessTimes,
                directoryTimes);
    }

    MountOptions withAdapter(Adapter value) {
        return new MountOptions(
                source,
                value,
                flags,
                allowOther,
                defaultPermissions,
                attributesValidNanos,
                entryValidNanos,
                maxBackground,
                accessTimes,
                directoryTimes);
    }

    public MountOptions asReadOnly() {
        List<String> all = new ArrayList<>(flags);
        all.removeAll(List.of("ro", "rw"));
        all.add("ro");
        return withFlags(all);
    }

    /** Returns these options for the mount of a snapshot, whose outdated programs must not run with their privileges. */
    public MountOptions forSnapshot(String reference) {
        List<String> all = new ArrayList<>(asReadOnly().flags);
        all.removeAll(List.of("suid", "nosuid"));
        all.add("nosuid");
        return withFlags(all).withSource(source + MountTable.SNAPSHOT_IN_SOURCE + reference);
    }

    /** Returns these options for a mount point that contains files, which libfuse 2 refuses by default. */
    public MountOptions overFiles() {
        List<String> all = new ArrayList<>(flags);
        all.add("nonempty");
        return withFlags(all);
    }

    /** Returns these options with other flags, which are passed to libfuse unchecked. */
    public MountOptions withFlags(List<String> all) {
        return new MountOptions(
                source,
                adapter,
                all,
                allowOther,
                defaultPermissions,
                attributesValidNanos,
                entryValidNanos,
                maxBackground,
                accessTimes,
                directoryTimes);
    }

    public boolean readOnly() {
        return flags.contains("ro");
    }

    /** Whether changes of names have to be durable when their calls return. */
    public boolean synchronous() {
        return flags.contains("sync") || flags.contains("dirsync");
    }

    /** Whether other users may access the mount. */
    public boolean allowsOthers(boolean root) {
        return allowOther.orElse(root && defaultPermissions);
    }

    /**
     * The options for mount(2) or fusermount(1), in libfuse's syntax.
     *
     * @param root whether the caller is root
     * @param checksPermissions whether the filesystem does, see {@link io.dbfs.common.fs.FileSystem#checksPermissions}
     */
    public List<String> forLibfuse(boolean root, boolean checksPermissions) {
        List<String> words = new ArrayList<>(List.of("fsname=" + escaped(source), "subtype=dbfs"));
        if (root) {
            // libfuse adds nosuid and nodev by default.
            words.addAll(List.of("suid", "dev"));
        }
        if (allowsOthers(root)) {
            words.add("allow_other");
        }
        if (defaultPermissions && !checksPermissions) {
            words.add("default_permissions");
        }
        words.addAll(flags);
        return words;
    }

    /** A comma would end the option. */
    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace(",", "\\,");
    }
}
