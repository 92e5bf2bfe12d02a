# The part file_servers of scripts/system-tests/systemd-test, whose functions and variables it uses. Sourced, not run.
# shellcheck shell=bash disable=SC2154

# download HOST PACKAGE...: puts packages into the cache of a machine, which has no network of its own.
download() {
  local disk=$place/$1/root
  cp /etc/resolv.conf "$disk/etc/"
  echo 'APT::Get::Assume-Yes "true"; APT::Install-Recommends "false";' >"$disk/etc/apt/apt.conf.d/unattended"
  { chroot "$disk" apt-get update && chroot "$disk" apt-get install --download-only "${@:2}"; } >"$place/output" 2>&1 ||
    die "systemd-test: $(tail -n 3 "$place/output")"
}

smb() { on a smbclient //a/projects --user alice%secret --command "$1"; }

# check_file_servers NAME: a file that is written through SMB appears on another host and through NFS.
check_file_servers() {
  await 90 "Samba accepts a file" smb "put /etc/debian_version $1"
  on b cmp /etc/debian_version "/mnt/dbfs/projects/$1"
  on b install -m 644 "/mnt/dbfs/projects/$1" /mnt/dbfs/
  # After a restart, files cannot be opened during the grace period. libnfs 4.0 crashes on a host name of one letter.
  await 60 "NFS lists the file" on a bash -o pipefail -c "nfs-ls 'nfs://${address[a]}/dbfs/?version=4' | grep ' $1$'"
}

file_servers() {
  local unit
  require_three_hosts
  download a samba samba-vfs-modules acl smbclient nfs-ganesha nfs-ganesha-vfs libnfs-utils
  # This unit of the kernel's NFS client cannot start in a container.
  on a systemctl mask --quiet run-rpc_pipefs.mount
  follow 'samba mount' a
  run_on a "printf 'secret\nsecret\n' | setsid -w bash -euc $(printf %q "$(block 'samba share')")"
  follow 'samba unit' a
  follow 'nfs mount' a
  block ganesha.conf | sed "s/10\.0\.0\.0/${address[a]%.*}.0/" >"$place/a/root/etc/ganesha/ganesha.conf"
  follow 'nfs unit' a
  require_used "$root/docs/samba.md" "$root/docs/nfs.md"
  run_on a 'apt-get install smbclient libnfs-utils'
  expect "a: DBFS mounts" "$(on a grep -c fuse.dbfs /proc/mounts)" 2
  check_file_servers before
  power_off a
  power_on a
  check_stop a
  for unit in smbd nfs-ganesha; do
    on a systemctl show --value -p After $unit | grep -w srv-dbfs.mount >/dev/null || die "systemd-test: $unit does not follow its mount"
  done
  check_file_servers after
  await_healthy 3 3
}
