package io.dbfs.setup.diagnostics;

import io.dbfs.common.Version;
import io.dbfs.common.config.Quantities;
import io.dbfs.daemon.process.User;
import io.dbfs.fuse.MountException;
import io.dbfs.fuse.libfuse.LibFuse3;
import io.dbfs.natives.GaloisMatrix;
import io.dbfs.natives.KernelClock;
import io.dbfs.rpc.HostPort;
import io.dbfs.support.host.HostName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the requirements that apply to both storage hosts and client hosts. */
final class HostCheck {
    private static final long MEMORY_LOW_BYTES = 1L << 30;
    private static final long DESCRIPTORS_MIN = 65_536;
    private static final long BYTES_PER_KILOBYTE = 1024;
    private static final String ENABLED_UNITS = "etc/systemd/system/multi-user.target.wants";

    /** The first kernel version with FUSE 7.31. */
    private static final int KERNEL_MAJOR = 5;

    private static final int KERNEL_MINOR = 4;
    private static final Pattern KERNEL = Pattern.compile("(\\d+)\\.(\\d+).*");
    private static final Pattern DESCRIPTORS = Pattern.compile("Max open files +\\S+ +(\\d+|unlimited).*");
    private static final Pattern AVAILABLE = Pattern.compile("MemAvailable: +(\\d+) kB");

    private final Path root;

    /** @param root of the host's filesystem */
    HostCheck(Path root) {
        this.root = root;
    }

    List<Diagnosis> run(List<ConfiguredServer> servers) {
        return List.of(
                version(),
                clock(),
                name(servers),
                memory(),
                descriptors(),
                fuseDevice(),
                fuseKernel(),
                fuseMounter(),
                coder());
    }

    private static Diagnosis coder() {
        return GaloisMatrix.isAvailable()
                ? Diagnosis.ok("ISA-L", "installed")
                : Diagnosis.ok(
                        "ISA-L", "missing; for erasure coding, storage hosts need the package libisal2 or isa-l");
    }

    private static Diagnosis version() {
        return Diagnosis.ok("version", "dbfs " + Version.current() + ", Java " + Runtime.version());
    }

    private static Diagnosis clock() {
        return KernelClock.isSynchronized()
                ? Diagnosis.ok("clock", "synchronized")
                : Diagnosis.warning(
                        "clock",
                        "not synchronized by a time service",
                        "file timestamps will differ between hosts; install chrony or systemd-timesyncd");
    }

    /** The host name matters only to servers that use it as their address. `dbfs init` and `dbfs join` configure an IP address. */
    private static Diagnosis name(List<ConfiguredServer> servers) {
        String name = HostName.current();
        if (!servers.isEmpty()
                && servers.stream()
                        .noneMatch(server ->
                                HostPort.parse(server.address().api()).host().equals(name))) {
            return Diagnosis.ok(
                    "host name", name + " (not needed, because the servers of this host use another address)");
        }
        try {
            InetAddress self = InetAddress.getLocalHost();
            if (!self.isLoopbackAddress()) {
                return Diagnosis.ok("host name", name + " is " + self.getHostAddress());
            }
            return servers.isEmpty()
                    ? Diagnosis.ok(
                            "host name",
                            name + " is " + self.getHostAddress()
                                    + ", so `dbfs init` and `dbfs join` use an IP address")
                    : Diagnosis.warning(
                            "host name",
                            name + " resolves to " + self.getHostAddress(),
                            "remove that entry from /etc/hosts, or set `listen` in the server configuration");
        } catch (UnknownHostException e) {
            return Diagnosis.warning(
                    "host name", "it does not resolve", "add it to DNS, or to /etc/hosts on all hosts");
        }
    }

    private Diagnosis memory() {
        return find("proc/meminfo", AVAILABLE)
                .map(kilobytes -> Long.parseLong(kilobytes) * BYTES_PER_KILOBYTE)
                .map(bytes -> bytes < MEMORY_LOW_BYTES
                        ? Diagnosis.warning(
                                "memory",
                                Quantities.describeBytes(bytes) + " available",
                                "leave at least 1 GiB for each server and mount")
                        : Diagnosis.ok("memory", Quantities.describeBytes(bytes) + " available"))
                .findFirst()
                .orElseGet(() -> Diagnosis.warning("memory", "/proc/meminfo cannot be read", "mount /proc"));
    }

    private Diagnosis descriptors() {
        if (Stream.of("dbfs-supernode.service", "dbfs-node@disk1.service")
                .map(root.resolve(ENABLED_UNITS)::resolve)
                .anyMatch(Files::isSymbolicLink)) {
            return Diagnosis.ok("open files", "the systemd units set the limit");
        }
        return find("proc/self/limits", DESCRIPTORS)
                .map(limit -> limit.equals("unlimited") || Long.parseLong(limit) >= DESCRIPTORS_MIN
                        ? Diagnosis.ok("open files", "at most " + limit)
                        : Diagnosis.warning(
                                "open files",
                                "at most " + limit,
                                "a node needs " + DESCRIPTORS_MIN + ": raise `ulimit -Hn`, or use the systemd units"))
                .findFirst()
                .orElseGet(() -> Diagnosis.warning("open files", "/proc/self/limits cannot be read", "mount /proc"));
    }

    private Stream<String> find(String file, Pattern line) {
        try {
            return Files.readAllLines(root.resolve(file)).stream()
                    .map(line::matcher)
                    .filter(Matcher::matches)
                    .map(match -> match.group(1));
        } catch (IOException e) {
            return Stream.empty();
        }
    }

    private Diagnosis fuseDevice() {
        Path device = root.resolve("dev/fuse");
        if (Files.notExists(device)) {
            return Diagnosis.problem("/dev/fuse", "missing, so this host cannot mount", "run `modprobe fuse` as root");
        }
        return Files.isReadable(device) && Files.isWritable(device)
                ? Diagnosis.ok("/dev/fuse", "usable")
                : Diagnosis.problem(
                        "/dev/fuse",
                        "this user has no permission to open it",
                        "run `chmod 666 /dev/fuse` as root, or mount as root");
    }

    private Diagnosis fuseKernel() {
        return find("proc/sys/kernel/osrelease", Pattern.compile("(.+)"))
                .map(HostCheck::kernel)
                .findFirst()
                .orElseGet(() -> Diagnosis.warning("kernel", "its version cannot be read", "mount /proc"));
    }

    static Diagnosis kernel(String release) {
        Matcher version = KERNEL.matcher(release);
        boolean isNew = version.matches()
                && (Integer.parseInt(version.group(1)) > KERNEL_MAJOR
                        || (Integer.parseInt(version.group(1)) == KERNEL_MAJOR
                                && Integer.parseInt(version.group(2)) >= KERNEL_MINOR));
        return isNew
                ? Diagnosis.ok("kernel", release + " supports the required FUSE features")
                : Diagnosis.problem(
                        "kernel",
                        release + " is too old",
                        "mount with `-o fuse=jnr`, or upgrade to Linux 5.4 or later");
    }

    private Diagnosis fuseMounter() {
        boolean isInstalled = Stream.of("usr/bin/fusermount3", "bin/fusermount3", "usr/local/bin/fusermount3")
                .anyMatch(file -> Files.isExecutable(root.resolve(file)));
        try {
            LibFuse3.load();
        } catch (MountException e) {
            return Diagnosis.problem(
                    "fusermount3", "its library, libfuse 3, cannot be loaded", "install the package fuse3");
        }
        if (isInstalled || User.isRoot()) {
            return Diagnosis.ok("fusermount3", isInstalled ? "installed" : "missing, but root does not need it");
        }
        return Diagnosis.problem("fusermount3", "missing: only root can mount", "install the package fuse3");
    }
}
