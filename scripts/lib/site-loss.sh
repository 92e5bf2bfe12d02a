# The part site_loss of scripts/system-tests/systemd-test, whose functions and variables it uses. Sourced, not run.
# The machine d has the repository, and no DBFS.
# shellcheck shell=bash disable=SC2154

start_vault() {
  power_on d
  cp "$root/scripts/lib/backup_tree.py" "$place/d/root/root/"
  on d bash -euc 'ssh-keygen -q -t ed25519 -N "" -f key; useradd -m vault; install -d -o vault /srv/dbfs ~vault/.ssh
    install -o vault -m 600 key.pub ~vault/.ssh/authorized_keys'
}

# start_site: three new machines that can log in to d. Their timers wait until `hurry` is called.
start_site() {
  local host
  power_on_installed a b c
  for host in a b c; do
    on "$host" systemctl is-active --quiet dbfs-backup.timer
    on "$host" systemctl stop dbfs-backup.timer
    cp "$root/scripts/lib/backup_tree.py" "$place/$host/root/root/"
    install -D -m 600 "$place/d/root/root/key" "$place/$host/root/root/.ssh/id_ed25519"
    echo "d $(<"$place/d/root/etc/ssh/ssh_host_ed25519_key.pub")" >"$place/$host/root/root/.ssh/known_hosts"
  done
}

# hurry HOST: starts the timer with a period of seconds instead of minutes.
hurry() {
  mkdir "$place/$1/root/etc/systemd/system/dbfs-backup.timer.d"
  printf '[Timer]\nOnActiveSec=1\nOnUnitInactiveSec=20\nRandomizedDelaySec=0\nAccuracySec=1\n' \
    >"$place/$1/root/etc/systemd/system/dbfs-backup.timer.d/test.conf"
  on "$1" bash -euc 'systemctl daemon-reload; systemctl start dbfs-backup.timer'
}

# describe_site HOST MOUNT: prints all files and settings.
describe_site() {
  on "$1" bash -euo pipefail -c "python3 backup_tree.py describe $2; dbfs quota list; dbfs export list; dbfs snapshot schedule
    dbfs user list --json | grep -v created; dbfs policy show /projects; dbfs policy show /projects/deep"
}

# require_same_site WHAT HOST
require_same_site() {
  describe_site "$2" /mnt/dbfs | diff "$place/site" - || die "systemd-test: files or settings differ $1"
  echo "$1: $(wc -l <"$place/site") lines about files and settings are identical"
}

target_says() { on "$1" dbfs backup target list --json 2>/dev/null | grep -E "$2" >/dev/null; }

is_uploading() { [[ -n $(find "$place/d/root/srv/dbfs/data" -name '*-restic-temp-*') ]]; }

move_from_one_host() {
  run_on a 'mkdir /mnt/old; dbfs up /mnt/old --daemon; python3 backup_tree.py create /mnt/old
    dbfs quota set /projects --bytes 1GiB; dbfs quota set --group 1002 --inodes 900; dbfs snapshot schedule --daily 9
    dbfs user add app --uid 1001 --gid 1002; dbfs export create team --path /projects --ro'
  describe_site a /mnt/old >"$place/site"
  follow 'back up dbfs up' a
  follow 'three hosts'
  await_healthy 3 3
  follow 'restore dbfs up' a
  require_same_site "after the move to three hosts" b
}

lose_the_backup_host() {
  run_on a 'dbfs policy set /projects/deep --replicas 3 --recursive'
  follow 'add backup target' a
  grep -oE '^  [0-9a-f]{40}$' "$place/output" >"$place/password"
  run_on a 'dbfs backup target set offsite --limit-upload 16KiB'
  hurry a
  await 180 "a runs the scheduled backup" is_uploading
  lose a
  run_on b 'dbfs backup target set offsite --limit-upload 0 --timeout 1m; echo "after the loss of a" >/mnt/dbfs/projects/late'
  hurry b
  await 180 "the loss of the run is reported" target_says c '"failure": "on a: the backup process was killed'
  await 300 "b has taken over" target_says c '"host": "b"'
  await 120 "the run on b has ended" target_says c '"running_on": null'
  expect "snapshots of backups" "$(on c dbfs snapshot list | grep -c backup- || true)" 0
  on c dbfs status >"$place/output" || [[ $? -eq 4 ]]
  grep 'Content backups to offsite: last good backup' "$place/output"
}

site_loss() {
  local host
  start_vault
  start_site
  move_from_one_host
  lose_the_backup_host
  describe_site c /mnt/dbfs >"$place/site"
  on c python3 backup_tree.py portable /mnt/dbfs >"$place/portable"
  for host in b c; do lose "$host"; done

  start_site
  follow 'three hosts'
  await_healthy 3 3
  for host in a d; do cp "$place/password" "$place/$host/root/root/"; done
  follow 'restore contents' a
  require_same_site "after the loss of all hosts" c

  follow 'restore with restic' d
  on d python3 backup_tree.py portable /restored/dbfs | diff "$place/portable" - || die "systemd-test: restic has restored other files"
  echo "restic alone has restored the same $(wc -l <"$place/portable") files"
}
