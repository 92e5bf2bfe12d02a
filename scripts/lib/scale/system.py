"""A DBFS system of separate processes on this host, that can get more mounts."""

import contextlib
import json
import os
import pathlib
import random
import socket
import subprocess
import time

START_SECONDS = 180
STOP_SECONDS = 60
_TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")
_PAGE_BYTES = os.sysconf("SC_PAGESIZE")


class System:
    """One supernode, `clusters` clusters of `nodes` nodes each, and two mounts. A context manager: all processes end with it."""

    def __init__(self, launcher, home, nodes=3, clusters=1):
        self.mounts = []
        self._launcher = launcher
        self._home = pathlib.Path(home)
        self._processes = []
        self._ports = free_ports(2 * (1 + nodes * clusters))
        try:
            self._start(nodes, clusters)
        except BaseException:
            self.stop()
            raise

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()

    def add_mount(self, leases=False):
        """Returns once files can be created in it. Without leases each operation reaches the servers, whose growth is measured."""
        mount = self._home / f"mount{len(self.mounts)}"
        mount.mkdir(exist_ok=True)
        self.mounts.append(mount)
        self._launch("mount", "mount", self._supernode, str(mount), "-o", f"leases={str(leases).lower()}")
        self._await(f"{mount} to be usable", lambda: os.path.ismount(mount) and is_writable(mount))

    @contextlib.contextmanager
    def leasing_mount(self):
        """One more mount for some time, with directory leases: it creates many files faster."""
        self.add_mount(leases=True)
        yield self.mounts[-1]
        _, process = self._processes[-1]
        process.terminate()
        process.wait(STOP_SECONDS)
        self._processes.pop()
        self.mounts.pop()

    def cpu_seconds(self):
        """CPU time that all processes have used so far."""
        return sum(sum(map(int, stat_fields(process.pid)[11:13])) for _, process in self._processes) / _TICKS_PER_SECOND

    def memory_mib(self):
        """Mean resident memory of the processes of each kind, in MiB."""
        resident = {}
        for kind, process in self._processes:
            resident.setdefault(kind, []).append(int(stat_fields(process.pid)[21]) * _PAGE_BYTES / 2**20)
        return {kind: round(sum(each) / len(each)) for kind, each in resident.items()}

    def files(self):
        """Number of files and directories."""
        used = os.statvfs(self.mounts[0])
        return used.f_files - used.f_ffree

    def stop(self):
        """Stops mounts first, because they write back. What does not stop in time is killed."""
        for _, process in reversed(self._processes):
            process.terminate()
            try:
                process.wait(STOP_SECONDS)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()
        self._processes.clear()
        for mount in self.mounts:
            if subprocess.run(["mountpoint", "-q", mount], check=False).returncode == 0:
                subprocess.run(["umount", "-l", mount], check=True)

    def _start(self, nodes, clusters):
        supernode_address = self._address()
        self._supernode = supernode_address.partition("/")[0]
        self._serve("supernode", "supernode", address=supernode_address)
        for cluster in range(clusters):
            addresses = [self._address() for _ in range(nodes)]
            for node, address in enumerate(addresses):
                name = f"c{cluster}n{node}"
                settings = {"cluster": f"c{cluster}", "name": name, "host": name, "address": address}
                # A cluster begins with three nodes; the others join it.
                if node < 3:
                    settings["members"] = addresses[:3]
                self._serve("node", name, supernodes=[self._supernode], **settings)
        self._await("all nodes to be healthy", lambda: self._healthy_nodes() == nodes * clusters)
        for _ in range(2):
            self.add_mount()

    def _address(self):
        return f"127.0.0.1:{self._ports.pop()}/{self._ports.pop()}"

    def _serve(self, role, file_name, **settings):
        file = self._home / f"{file_name}.yaml"
        # JSON is YAML.
        file.write_text(json.dumps({"role": role, "data": str(self._home / file_name), **settings}))
        self._launch(role, role, "-c", str(file))

    def _launch(self, kind, *arguments):
        with open(self._home / f"{kind}.log", "ab") as log:
            # The launcher becomes the daemon, so this is its pid.
            process = subprocess.Popen([self._launcher, *arguments], stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self._processes.append((kind, process))

    def _await(self, what, condition):
        end = time.monotonic() + START_SECONDS
        while not condition():
            for kind, process in self._processes:
                if process.poll() is not None:
                    raise RuntimeError(f"a {kind} ended with status {process.returncode}: {self._last_line(kind)}")
            if time.monotonic() > end:
                raise RuntimeError(f"waited {START_SECONDS} s for {what}")
            time.sleep(0.5)

    def _last_line(self, kind):
        return ((self._home / f"{kind}.log").read_text().splitlines() or ["no output"])[-1]

    def _healthy_nodes(self):
        command = [self._launcher, "status", "--supernodes", self._supernode, "--json"]
        status = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, check=False).stdout
        clusters = json.loads(status)["clusters"] if status else []
        return sum(node["health"] == "healthy" for cluster in clusters for node in cluster["nodes"])


def stat_fields(pid):
    """Fields of /proc/PID/stat after the name, which may contain spaces: the first is the state."""
    return pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()


def is_writable(mount):
    """Whether a file can be created: the mount has found a cluster that takes it."""
    with contextlib.suppress(OSError):
        (mount / ".usable").touch()
        return True
    return False


def free_ports(count):
    """Ports below those that the kernel gives to outgoing connections, which could take one before a server starts."""
    ports = []
    first = random.randrange(12_000, 28_000)
    for port in range(first, 32_000):
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(("127.0.0.1", port))
            ports.append(port)
        if len(ports) == count:
            return ports
    raise RuntimeError(f"{count} free ports needed, {len(ports)} found from {first} on")
