# The part boots of scripts/system-tests/systemd-test, whose functions and variables it uses. Sourced, not run.
# shellcheck shell=bash disable=SC2154

is_dbfs_mounted() { on "$1" findmnt --nocanonicalize --types fuse.dbfs --mountpoint /mnt/dbfs >/dev/null; }
is_served() { on "$1" test -e /mnt/dbfs/persistent/large 2>/dev/null; }
daemon_of() { on "$1" sed -n 's/.*"pid":\([0-9]*\).*/\1/p' /run/dbfs/%2Fmnt%2Fdbfs.json; }
is_replaced() { [[ $(daemon_of "$1") != "$2" ]] && is_served "$1"; }
has_finished() { [[ $(state_of "$1" "$2") == inactive ]]; }
reports_missing() { { on a dbfs health || true; } | grep "MOUNT_MISSING  mount $1:/mnt/dbfs" >/dev/null; }
reports_none_missing() { ! reports_missing '[a-z]*'; }

# check_underneath HOST: no program has written to the directory under the mount.
check_underneath() {
  expect "$1: files under the mount point" "$(find "$place/$1/root/mnt/dbfs" -mindepth 1 | wc -l)" 0
}

# mount_persistently: by the command on a, by an fstab line of an earlier release on b, and by the unit on c.
mount_persistently() {
  printf '# A comment.\ntmpfs\t/srv\ttmpfs\tnoauto 0 0\n' | tee "$place/fstab" >"$place/a/root/etc/fstab"
  ! on a dbfs mount a:1 /mnt/dbfs --persistent -o operation_timeout=1s || die "systemd-test: --persistent accepts a wrong address"
  ! on a dbfs mount /mnt/dbfs --persistent -o colour=red || die "systemd-test: --persistent accepts a wrong option"
  cmp "$place/fstab" "$place/a/root/etc/fstab"
  run_on a 'dbfs mount /mnt/dbfs --persistent; dbfs mount /mnt/dbfs --persistent; mount -a'
  expect "a: DBFS lines in fstab" "$(grep -c dbfs "$place/a/root/etc/fstab")" 1
  on a systemctl show --value -p After /mnt/dbfs | grep -q dbfs-servers.target || die "systemd-test: the mount does not follow the servers"
  run_on b "mkdir /mnt/dbfs; echo 'dbfs /mnt/dbfs dbfs _netdev,nofail 0 0' >>/etc/fstab; mount /mnt/dbfs"
  printf 'role: mount\nsupernodes: [a:7400, b:7400, c:7400]\nmount_point: /mnt/dbfs\nsecurity: /etc/dbfs/security\n' \
    >"$place/c/root/etc/dbfs/data.yaml"
  run_on c 'mkdir /mnt/dbfs; systemctl enable --now dbfs-mount@data'
  check_files persistent a c
  on a sync /mnt/dbfs
}

# kill_daemon HOST: the mount comes back, and a program that keeps writing never gets through to the root disk.
kill_daemon() {
  local daemon
  daemon=$(daemon_of "$1")
  on "$1" systemd-run -q --unit=writer bash -c 'while true; do echo line >>/mnt/dbfs/line; sleep 0.01; done 2>/dev/null'
  on "$1" bash -c "kill -KILL $daemon"
  await 90 "the killed daemon of $1 is replaced" is_replaced "$1" "$daemon"
  on "$1" systemctl stop writer
  check_underneath "$1"
  expect "$1: mounts after a killed daemon" "$(on "$1" grep -c fuse.dbfs /proc/mounts)" 1
}

# boot_alone HOST: boots a machine while the system has no quorum.
boot_alone() {
  power_on "$1"
  await 60 "$1 has mounted without its servers" is_dbfs_mounted "$1"
  ! on "$1" timeout 5 touch /mnt/dbfs/early || die "systemd-test: $1 has written without its servers"
  check_underneath "$1"
}

# boot_staggered: after a power cut, each machine boots without the others, and b stays alone for longer than any timeout of a start.
boot_staggered() {
  local host daemon
  for host in a b c; do cut_power "$host"; done
  for host in a c; do
    boot_alone "$host"
    power_off "$host"
  done
  boot_alone b
  ! on b dbfs mount /srv -o operation_timeout=2s || die "systemd-test: an interactive mount succeeds without servers"
  daemon=$(daemon_of b)
  on b systemd-run -q --unit=patient bash -c 'cd /mnt/dbfs && until cat persistent/large >/dev/null; do sleep 1; done'
  sleep 130
  for host in a c; do power_on "$host"; done
  for host in a b c; do await 180 "$host is served again" is_served "$host"; done
  for host in a c; do check_stop "$host"; done
  expect "b: its daemon" "$(daemon_of b)" "$daemon"
  await 60 "the program that entered the waiting mount has read its file" has_finished b patient
  await_healthy 3 3
  check_files 'staggered boot' b a
}

# check_slow_start: a start that makes progress outlasts the timeout of its unit.
check_slow_start() {
  local settings=$place/c/root/etc/systemd/system/dbfs-node@disk1.service.d began
  mkdir -p "$settings"
  # Without the compiler and the class archive, the start takes much longer than this timeout.
  printf '[Service]\nTimeoutStartSec=10\nEnvironment="DBFS_JAVA_OPTS=-Xint -Xshare:off"\n' >"$settings/slow.conf"
  on c systemctl daemon-reload
  on c systemctl stop dbfs-node@disk1
  began=$SECONDS
  on c systemctl start dbfs-node@disk1
  echo "c: a node with a timeout of 10 s has started in $((SECONDS - began)) s"
  rm "$settings/slow.conf"
  on c systemctl daemon-reload
}

# remove_persistent: health reports a mount that is missing, until the mount is removed or its host is forgotten.
remove_persistent() {
  local host
  for host in a b c; do
    if [[ $host == c ]]; then on c systemctl stop dbfs-mount@data; else on "$host" umount /mnt/dbfs; fi
    ! on "$host" touch /mnt/dbfs/stray 2>/dev/null || die "systemd-test: $host can write under its mount point"
  done
  for host in a b c; do await 150 "health reports the mount of $host" reports_missing "$host"; done
  on a mount /mnt/dbfs
  on c systemctl start dbfs-mount@data
  for host in a c; do
    await 60 "$host is served again" is_served "$host"
    run_on "$host" 'dbfs umount /mnt/dbfs --persistent; dbfs umount /mnt/dbfs --persistent; rmdir /mnt/dbfs'
  done
  cmp "$place/fstab" "$place/a/root/etc/fstab"
  expect "a: the mount unit" "$(on a systemctl show --value -p LoadState mnt-dbfs.mount)" not-found
  expect "c: the mount's service" "$(on c systemctl is-enabled dbfs-mount@data || true)" disabled
  run_on a 'dbfs health forget b'
  await 30 "health reports no missing mount" reports_none_missing
}

# boots: mounts come back without help.
boots() {
  local host
  power_on_installed a b c
  follow init
  # This takes longer than other programs that `dbfs join` runs may take.
  mkdir "$place/c/root/etc/systemd/system/dbfs-supernode.service.d"
  printf '[Service]\nExecStartPre=sleep 25\n' >"$place/c/root/etc/systemd/system/dbfs-supernode.service.d/slow.conf"
  on c systemctl daemon-reload
  follow join
  rm "$place/c/root/etc/systemd/system/dbfs-supernode.service.d/slow.conf"
  await_healthy 3 3
  mount_persistently
  for host in a b c; do kill_daemon "$host"; done
  boot_staggered
  check_slow_start
  remove_persistent
}
