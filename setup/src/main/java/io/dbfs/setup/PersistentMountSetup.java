package io.dbfs.setup;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.DurableFiles;
import io.dbfs.daemon.MountPlan;
import io.dbfs.daemon.MountService;
import io.dbfs.daemon.process.Programs;
import io.dbfs.daemon.process.Run;
import io.dbfs.fuse.mount.MountPointLock;
import io.dbfs.fuse.mount.MountPoints;
import io.dbfs.host.ServerUnit;
import io.dbfs.host.Stopper;
import io.dbfs.host.Systemd;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Implements {@code dbfs mount --persistent}: adds an entry to {@code /etc/fstab}, and mounts it as the next boot will. */
public final class PersistentMountSetup {
    /** The mount follows the network, never fails the boot, and ends before this host's servers stop. */
    private static final List<String> BOOT_OPTIONS =
            List.of("_netdev", "nofail", "x-systemd.after=dbfs-servers.target");

    private static final Path HELPER = Path.of("/sbin/mount.dbfs");

    private final Path mountPoint;
    private final PrintWriter out;

    /** @throws CommandFailure if this user or this installation cannot set up a persistent mount */
    public PersistentMountSetup(Path directory, PrintWriter out) {
        requireHelper();
        this.mountPoint = MountPoints.locate(directory);
        this.out = out;
    }

    private static void requireHelper() {
        HostFstab.requireRoot();
        if (!Files.isExecutable(HELPER)) {
            throw CommandFailure.failed("a persistent mount requires the mount helper " + HELPER
                    + "; install the dbfs package, or run scripts/install");
        }
    }

    /** Fails early if a directory, which need not exist yet, cannot become the mount point of a persistent mount. */
    static void requirePossible(Path directory) throws IOException {
        requireHelper();
        if (MountPoints.typeAt(directory).equals(Optional.of(MountPoints.DBFS)) || Files.notExists(directory)) {
            return;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            if (entries.findAny().isPresent()) {
                throw CommandFailure.usage(
                        "mount point " + directory + " is not empty (expected: an empty or new directory)");
            }
        }
    }

    /**
     * Sets up the mount. An existing entry keeps its source and its options, unless new ones are given. If the mount fails, the entry is
     * restored.
     *
     * @param planner returns the plan for the source and the options of an entry, or fails if they are invalid
     */
    public void run(Optional<String> source, List<String> options, BiFunction<String, List<String>, MountPlan> planner)
            throws IOException {
        if (!PersistentMountRemoval.unitsOf(mountPoint).isEmpty()) {
            throw CommandFailure.failed(mountPoint + ": is mounted by a dbfs-mount@ unit; to replace that, first run:"
                    + " dbfs umount --persistent " + mountPoint);
        }
        Optional<Fstab.Entry> before = Fstab.read(HostFstab.FILE).find(mountPoint);
        Fstab.Entry entry = entry(before, source, options);
        MountPlan plan = planner.apply(entry.source(), entry.options());
        boolean mounted = MountPoints.typeAt(mountPoint).equals(Optional.of(MountPoints.DBFS))
                && MountPoints.isServed(mountPoint);
        if (mounted && before.equals(Optional.of(entry))) {
            ServerUnit.reloadAll();
            out.println(mountPoint + ": is already mounted persistently");
            return;
        }
        MountService.probe(plan);
        if (mounted) {
            Stopper.stop(mountPoint, Run.MOUNT, Stopper.Mode.SAFE, out);
        }
        if (MountPoints.typeAt(mountPoint).isEmpty() && Files.notExists(mountPoint)) {
            DurableFiles.syncWithAncestors(Files.createDirectory(mountPoint));
        }
        MountService.prepare(plan, out);
        HostFstab.change(fstab -> fstab.with(mountPoint, entry));
        try {
            ServerUnit.reloadAll();
            mount();
        } catch (CommandFailure | IOException e) {
            restore(before);
            throw e;
        }
        out.println(mountPoint + ": mounted from "
                + String.join(",", plan.config().supernodes()) + ", and listed in " + HostFstab.FILE);
    }

    static Fstab.Entry entry(Optional<Fstab.Entry> before, Optional<String> source, List<String> options) {
        List<String> all = new ArrayList<>(
                options.isEmpty()
                        ? before.map(Fstab.Entry::options).orElse(List.of())
                        : List.of(String.join(",", options).split(",", -1)));
        all.removeAll(List.of("", "noauto"));
        all.addAll(BOOT_OPTIONS.stream().filter(option -> !all.contains(option)).toList());
        return new Fstab.Entry(source.or(() -> before.map(Fstab.Entry::source)).orElse("dbfs"), List.copyOf(all));
    }

    /** Under systemd the daemon must belong to the mount unit, so that it outlives the caller's login session. */
    private void mount() throws IOException {
        String path = mountPoint.toString();
        Optional<String> failure = HostFstab.hasSystemd()
                ? Systemd.OF_HOST.start(path)
                : Optional.of(Programs.runWithoutTimeout("mount", path))
                        .filter(result -> result.exitCode() != 0)
                        .map(Programs.Result::firstLine);
        if (failure.isPresent()) {
            String hint = HostFstab.hasSystemd() ? " (see: journalctl -u " + path + ")" : "";
            throw CommandFailure.failed(path + ": not mounted: " + failure.get() + hint);
        }
    }

    private void restore(Optional<Fstab.Entry> before) throws IOException {
        HostFstab.change(
                fstab -> before.map(entry -> fstab.with(mountPoint, entry)).orElseGet(() -> fstab.without(mountPoint)));
        if (before.isEmpty() && MountPoints.typeAt(mountPoint).isEmpty()) {
            MountPointLock.unlock(mountPoint);
        }
        ServerUnit.reloadAll();
    }
}
