# The part encrypted_restore of scripts/system-tests/systemd-test, whose functions and variables it uses. Sourced, not run.
# shellcheck shell=bash disable=SC2154

# create_encrypted_system: the data is outside /var/lib/dbfs, and c keeps its key outside /etc/dbfs.
create_encrypted_system() {
  local host
  for host in a b c; do
    truncate -s 2G "$place/$host.image"
    mkfs.ext4 -q -b 4096 -O encrypt "$place/$host.image"
    mkdir "$place/$host.data"
    mount -o loop "$place/$host.image" "$place/$host.data"
  done
  power_on_installed a b c
  run_on a 'dbfs init --address a --encrypt --data /srv/dbfs'
  grep -o 'DBFS2-.*' "$place/output" >"$place/recovery-key"
  run_on b "dbfs join $TOKEN --address b --data /srv/dbfs --mount /mnt/dbfs"
  run_on c "dbfs join $TOKEN --address c --data /srv/dbfs --key-file /etc/keys/dbfs.key"
  await_healthy 3 3
  await 60 "all servers are encrypted" are_all_encrypted
}

are_all_encrypted() { on a dbfs status | grep 'Encrypted at rest: 6 of 6 servers' >/dev/null; }

# replace_hosts: keeps only the data disks, the configuration files of the servers, the backup and the recovery key.
replace_hosts() {
  local host
  cp -a "$place/a/root/backup" "$place/backup"
  for host in a b c; do
    install -D -m 600 -t "$place/$host.files" "$place/$host/root/etc/dbfs/"{supernode,disk1}.yaml
    lose "$host"
    # The user dbfs need not have the same ID on a new host.
    [[ $host != b ]] || chown -R 4711:4711 "$place/b.data/"{supernode,disk1}
    # This removes the keys from the kernel.
    umount "$place/$host.data"
  done
  for host in a b c; do mount -o loop "$place/$host.image" "$place/$host.data"; done
  power_on_installed a b c
  for host in a b c; do
    cp -a "$place/backup" "$place/$host/root/"
    cp "$place/$host.files/"* "$place/$host/root/etc/dbfs/"
    block 'restored client.yaml' >"$place/$host/root/etc/dbfs/client.yaml"
    on "$host" bash -c "umask 077; echo '$(<"$place/recovery-key")' >/run/recovery-key"
  done
}

# check_closed_directory ROLE FILE: a server that cannot reach its keys names the directory that is in the way.
check_closed_directory() {
  on a chmod 700 /etc/dbfs/security
  on a timeout 60 runuser -u dbfs -- env -C / dbfs "$1" -c "/etc/dbfs/$2" >"$place/output" 2>&1 || true
  on a chmod 755 /etc/dbfs/security
  grep 'chmod a+x /etc/dbfs/security$' "$place/output" || die "systemd-test: the $1 says: $(tail -n 3 "$place/output")"
}

encrypted_restore() {
  local host
  create_encrypted_system
  check_files encrypted b b
  on b sync /mnt/dbfs
  run_on a 'mkdir /backup; dbfs backup create /backup/monday'
  replace_hosts

  follow 'encrypted restore' a b c
  expect "the mode of /etc/dbfs/security" "$(on a stat -c %a /etc/dbfs/security)" 755
  check_closed_directory supernode supernode.yaml
  check_closed_directory node disk1.yaml
  follow 'start restored servers' a b c
  await_healthy 3 3
  follow 'restored mount'
  run_on a 'dbfs status --lost -0 --timeout 10m'
  check_files restored b b

  power_off b
  power_on b
  await_healthy 3 3
  await 60 "all servers are encrypted" are_all_encrypted
  check_files 'restored and rebooted' b b
  lose_all
  for host in a b c; do
    umount "$place/$host.data"
    rm -r "$place/$host".{data,image}
  done
}
