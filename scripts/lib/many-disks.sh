# The part many_disks of scripts/system-tests/systemd-test, whose functions and variables it uses. Sourced, not run.
# The machines have no block devices, so each disk is a bind mount of a directory in /var/disks.
# shellcheck shell=bash disable=SC2154

# attach_disks HOST NAME...
attach_disks() {
  local name
  for name in "${@:2}"; do
    on "$1" bash -euc "mkdir -p /var/disks/$name /srv/$name
      echo '/var/disks/$name /srv/$name none bind,nofail' >>/etc/fstab; systemctl daemon-reload; mount /srv/$name"
  done
}

storage_process() { on "$1" systemctl show --value -p MainPID dbfs-node@disk1; }

reports_unmounted() { { on a dbfs health || true; } | grep "DISK_FAILED .*: $1 .*not mounted" >/dev/null; }

add_and_merge_disks() {
  local process
  process=$(storage_process b)
  attach_disks b hdd6 hdd7
  run_on b 'dbfs node add /srv/hdd5 /srv/hdd7 /srv/ssd/more; dbfs node add /srv/hdd6 --port 7510'
  check_files "disks added" b c
  follow merge b
  await_healthy 3 22
  expect "the storage process of b" "$(storage_process b)" "$process"
  expect "storage units on b" "$(on b systemctl list-units --no-legend --state=active 'dbfs-node@*' | wc -l)" 1
}

boot_without_disks() {
  run_on b 'sed -i "/hdd[25]/s/nofail/noauto/" /etc/fstab'
  power_off b
  power_on b
  await 180 "health names the first missing disk" reports_unmounted /srv/hdd2
  await 60 "health names the second missing disk" reports_unmounted /srv/hdd5
  check_files "boot without two disks" a c
  expect "files underneath the missing disks" "$(on b find /srv/hdd2 /srv/hdd5 -mindepth 1 | wc -l)" 0
  run_on b 'mount /srv/hdd2; mount /srv/hdd5'
  await_healthy 3 22
}

many_disks() {
  local host init
  power_on_installed a b c
  for host in a b c; do attach_disks "$host" ssd hdd1 hdd2 hdd3 hdd4 hdd5; done
  follow 'init with disks' a
  init=$(block 'init with disks')
  for host in b c; do run_on "$host" "${init/init/join $TOKEN}"; done
  follow 'disk class' a b c
  await_healthy 3 18
  run_on a 'mkdir /mnt/dbfs/{databases,archive}'
  follow 'disk policies' a
  check_files "five disks" a b
  add_and_merge_disks
  boot_without_disks
  check_files "disks mounted" c b
}
