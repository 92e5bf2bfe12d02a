# Packs files that scripts/packaging/package-rpm has laid out in %{tree}; it defines %{version} as well.
Name: dbfs
Version: %{version}
Release: 1
Summary: Distributed filesystem that mounts as an ordinary directory
License: Apache-2.0 AND MIT AND BSD-3-Clause AND LGPL-2.1-only
# The native code in the jars adds no dependencies.
AutoReqProv: no
# On EL9, only the default Java, which is version 11, provides java-headless.
Requires: (java-headless >= 1:25 or java-25-headless)
Requires: fuse3
Requires: fuse3-libs
Requires: shadow-utils
Recommends: bash-completion
Recommends: restic
# For erasure coding. On EL9, it is in EPEL.
Recommends: isa-l
# For the mount option fuse=jnr.
Suggests: fuse-libs

# The files are ready: jars are not to be packed again, nor anything to be compiled.
%global __os_install_post %{nil}
%global debug_package %{nil}

%description
DBFS pools the disks of plain Linux hosts into one directory that every host
can mount, and any program uses it like a local one. All data is replicated to
at least two nodes, metadata is replicated by Raft, and the filesystem stays
available when a disk, a process or a host fails.

This package contains the servers, the mount helper and the dbfs command. No
service starts until it is configured with "dbfs init" or "dbfs join".

%install
cp -a %{tree}/. %{buildroot}

%pre
if [ -e /opt/dbfs/current ]; then
  echo "dbfs: already installed from an archive; uninstall that first, which keeps data and /etc/dbfs:" \
    "/opt/dbfs/current/scripts/uninstall" >&2
  exit 1
fi
getent passwd dbfs >/dev/null || useradd --system --home-dir /var/lib/dbfs --shell /sbin/nologin dbfs

%post
[ ! -d /run/systemd/system ] || { systemctl daemon-reload && systemctl start dbfs-certificates.timer dbfs-backup.timer; }
# Of the version before.
rm -f /var/cache/dbfs/*.jsa
/usr/share/dbfs/scripts/lib/archive-classes ||
  echo "dbfs: the class archives could not be built; DBFS works, but starts more slowly" >&2
[ "$1" = 1 ] || /usr/share/dbfs/scripts/lib/reload-mounts

%preun
# An upgrade stops nothing: administrators restart processes one by one, so that programs go on.
[ "$1" = 0 ] || exit 0
stop() {
  [ -d /run/systemd/system ] || return 0
  systemctl list-units --all --plain --no-legend "$1" | while read -r unit _; do systemctl stop "$unit"; done
}
# Mounts first: they need the servers to write back.
stop 'dbfs-mount@*'
mounted=$(awk '$3 == "fuse.dbfs" { printf " %s", $2 }' /proc/self/mounts)
if [ -n "$mounted" ]; then
  echo "dbfs: still mounted:$mounted (unmount each with dbfs umount DIR, or dbfs down DIR)" >&2
  exit 1
fi
stop 'dbfs-node@*'
stop dbfs-supernode.service
stop 'dbfs-certificates.*'
stop 'dbfs-backup.*'
rm -f /var/cache/dbfs/*.jsa*

%postun
[ ! -d /run/systemd/system ] || systemctl daemon-reload

%files
%dir /etc/dbfs
%config(noreplace) /etc/dbfs/*
/usr/bin/dbfs
/usr/sbin/mount.dbfs
/usr/sbin/mount.fuse.dbfs
/usr/sbin/umount.fuse.dbfs
/usr/lib/systemd/system/dbfs-*
/usr/lib/systemd/system/timers.target.wants/dbfs-*.timer
/usr/share/dbfs
/usr/share/bash-completion/completions/dbfs
/usr/share/fish/vendor_completions.d/dbfs.fish
/usr/share/zsh/site-functions/_dbfs
%doc /usr/share/doc/dbfs
%doc /usr/share/man/man*/*
%dir /var/cache/dbfs
