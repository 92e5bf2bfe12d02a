"""A DBFS system of separate processes on this host, that can get more mounts."""

import contextlib
import json
import os
import pathlib
import random
import re
import socket
import subprocess
import time
from collections.abc import Callable

START_SECONDS = 600
STOP_SECONDS = 60
IDLE_SECONDS = 2
IDLE_CPUS = 0.5
_TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")
_PAGE_BYTES = os.sysconf("SC_PAGESIZE")
_SERVICES = {"supernode": "supernode", "node": "disk1"}

_used_ports = set()


class System:
    """A system as `dbfs init` and `dbfs join` create it, with TLS: three supernode processes, `clusters` clusters of `nodes` nodes each,
    and two mounts. A context manager: all processes end with it."""

    def __init__(self, launcher, home, nodes=3, clusters=1):
        self.mounts = []
        self.home = pathlib.Path(home)
        self.security = self.home / "host0/etc/security"
        self.supernodes = []
        self._launcher = launcher
        self._processes = {}
        self._ports = {}
        try:
            self._start(nodes, clusters)
        except BaseException:
            self.stop()
            raise

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()

    def add_mount(self):
        """Returns once files can be created in it."""
        mount = self.home / f"mount{len(self.mounts)}"
        mount.mkdir(exist_ok=True)
        self.mounts.append(mount)
        self._launch(("mount", mount.name), "mount", ",".join(self.supernodes), str(mount), "-o", f"security={self.security}")
        self.wait_for(f"{mount} to be usable", lambda: os.path.ismount(mount) and is_writable(mount))

    def add_host(self, roles: list[str], cluster: str | None = None, founds: bool = False) -> str:
        """Configures a host and starts its servers. Returns its name."""
        host = f"host{len(self._ports)}"
        port = self._ports[host] = free_port()
        command = ["join", json.loads(self.admin("token", "create", "--role", ",".join(roles), "--json"))["token"]] if self.supernodes else ["init"]
        place = ["--address", "127.0.0.1", "--port", str(port), "--name", host, "--config", self.home / host / "etc", "--data", self.home / host / "data"]
        subprocess.run([self._launcher, *command, *place, "--no-start"], stdout=subprocess.DEVNULL, check=True)
        if "node" in roles:
            file = self._configuration("node", host)
            text = re.sub("^cluster: .*", f"cluster: {cluster}", file.read_text(), flags=re.M) if cluster else file.read_text()
            file.write_text(text + f"host: {host}\n" + (f"members: [{self.address('node', host)}]\n" if founds else ""))
        for role in roles:
            if role != "mount":
                self.start(role, host)
        if "supernode" in roles:
            address = self.address("supernode", host)
            if self.supernodes:
                self.wait_for(f"{address} to be added", lambda: self.admin("supernode", "add", address))
            self.supernodes.append(address)
            self.wait_for("the supernode", lambda: self.members("supernode"))
        return host

    def address(self, role: str, host: str) -> str:
        """The API address of a server."""
        return f"127.0.0.1:{self._ports[host] + (100 if role == 'node' else 0)}"

    def data(self, role: str, host: str) -> pathlib.Path:
        """The data directory of a server."""
        return self.home / host / "data" / _SERVICES[role]

    def start(self, role: str, host: str) -> None:
        """Starts a server without waiting for it."""
        self._launch((role, host), role, "-c", str(self._configuration(role, host)))

    def kill(self, role: str, host: str) -> None:
        """Ends a server as a crash does."""
        process = self._processes.pop((role, host))
        process.kill()
        process.wait()

    def hosts(self, role: str) -> list[str]:
        """The hosts on which a server of this role runs."""
        return [host for kind, host in self._processes if kind == role]

    def admin(self, *arguments: str) -> bytes | None:
        """Runs a command as the administrator. Returns its output, or None if it failed."""
        command = [self._launcher, *arguments, "--supernodes", ",".join(self.supernodes)]
        with open(self.home / "admin.log", "ab") as log:
            done = subprocess.run(command, stdout=subprocess.PIPE, stderr=log, env={**os.environ, "DBFS_SECURITY": str(self.security)}, check=False)
        return None if done.returncode else done.stdout

    def members(self, role: str) -> dict[str, str]:
        """The Raft role of each running server of this role, by address."""
        listed = [json.loads(line) for line in (self.admin(role, "list", "--json") or b"").splitlines()]
        return {each["address"]: each["role"] for each in listed if each["state"] in ("running", "healthy")}

    def cpu_seconds(self):
        """CPU time that all processes have used so far."""
        return sum(sum(map(int, stat_fields(process.pid)[11:13])) for process in self._processes.values()) / _TICKS_PER_SECOND

    def used_cpus(self) -> float:
        """The processors that the system uses during the next seconds."""
        cpu = self.cpu_seconds()
        time.sleep(IDLE_SECONDS)
        return round((self.cpu_seconds() - cpu) / IDLE_SECONDS, 3)

    def settle(self) -> None:
        """Waits until indexing and compactions have ended."""
        self.wait_for("the system to become idle", lambda: self.used_cpus() < IDLE_CPUS)

    def memory_mib(self):
        """Mean resident memory of the processes of each kind, in MiB."""
        resident = {}
        for (kind, _), process in self._processes.items():
            resident.setdefault(kind, []).append(int(stat_fields(process.pid)[21]) * _PAGE_BYTES / 2**20)
        return {kind: round(sum(each) / len(each)) for kind, each in resident.items()}

    def files(self):
        """Number of files and directories."""
        used = os.statvfs(self.mounts[0])
        return used.f_files - used.f_ffree

    def stop(self):
        """Stops mounts first, because they write back. What does not stop in time is killed."""
        for process in reversed(sorted_by_role(self._processes)):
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
        for number in range(nodes * clusters):
            cluster = number // nodes
            roles = ["supernode", "node"] if number < 3 else ["node"]
            self.add_host(roles, f"cluster{cluster}" if cluster else None, founds=cluster > 0 and number % nodes == 0)
        self.wait_for("all nodes to be healthy", lambda: len(self.members("node")) == nodes * clusters)
        self.wait_for("three voters", lambda: list(self.members("supernode").values()).count("voter") == 2)
        for _ in range(2):
            self.add_mount()

    def _configuration(self, role: str, host: str) -> pathlib.Path:
        return self.home / host / "etc" / f"{_SERVICES[role]}.yaml"

    def _launch(self, name, *arguments):
        with open(self._log(name), "ab") as log:
            # The launcher becomes the daemon, so this is its pid.
            self._processes[name] = subprocess.Popen([self._launcher, *arguments], stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def _log(self, name: tuple[str, str]) -> pathlib.Path:
        return self.home / f"{'-'.join(name)}.log"

    def wait_for(self, what: str, condition: Callable[[], object]) -> None:
        """Fails if a process ends, or if the condition is not met in time."""
        end = time.monotonic() + START_SECONDS
        while not condition():
            for name, process in self._processes.items():
                if process.poll() is not None:
                    raise RuntimeError(f"{' '.join(name)} ended with status {process.returncode}: {self._last_line(name)}")
            if time.monotonic() > end:
                raise RuntimeError(f"waited {START_SECONDS} s for {what}")
            time.sleep(0.5)

    def _last_line(self, name):
        return (self._log(name).read_text().splitlines() or ["no output"])[-1]


def sorted_by_role(processes: dict[tuple[str, str], subprocess.Popen[bytes]]) -> list[subprocess.Popen[bytes]]:
    """Supernode processes first, and mounts last."""
    return [process for role in ("supernode", "node", "mount") for (kind, _), process in processes.items() if kind == role]


def stat_fields(pid):
    """Fields of /proc/PID/stat after the name, which may contain spaces: the first is the state."""
    return pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()


def is_writable(mount):
    """Whether a file can be created: the mount has found a cluster that takes it."""
    with contextlib.suppress(OSError):
        (mount / ".usable").touch()
        return True
    return False


def free_port() -> int:
    """A port for a host, which also uses the next one and the two that are 100 higher. They are below those that the kernel gives to
    outgoing connections, which could take one before a server starts."""
    for port in random.sample(range(12_000, 31_000, 200), 95):
        with contextlib.ExitStack() as probes, contextlib.suppress(OSError):
            for offset in (0, 1, 100, 101):
                probes.enter_context(socket.socket()).bind(("127.0.0.1", port + offset))
            if port not in _used_ports:
                _used_ports.add(port)
                return port
    raise RuntimeError("no free ports between 12000 and 31000")
