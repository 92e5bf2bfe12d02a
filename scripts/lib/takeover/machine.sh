# The part "restarts" of scripts/system-tests/systemd-test. Sourced, not run; needs machines.sh and the functions of that script.
# shellcheck shell=bash disable=SC2154 # The script sets place and version.
# shellcheck disable=SC2016 # The commands are expanded on the machine.

# The ways to mount, which are also the names of the mount points below /mnt.
ways=(fstab unit daemon user)

# as_owner WAY COMMANDS: runs commands as the user who mounts that way.
as_owner() {
  local user=root
  [[ $1 != user ]] || user=worker
  on a runuser -u "$user" -- env -C / "way=$1" bash -euc "$2"
}

# recorded WAY FIELD: prints a number from the record of a mount's daemon.
recorded() {
  on a bash -c 'find /run /tmp /home -name "%2Fmnt%2F$0.json" -exec cat {} +' "$1" | sed -n "s/.*\"$2\":\([0-9]*\).*/\1/p"
}

mount_in_all_ways() {
  run_on a 'useradd -m worker; chmod 666 /dev/fuse; mkdir /mnt/{fstab,unit,daemon,user}; chown worker /mnt/user
    cp -r /etc/dbfs/security /home/worker/security; chown -R worker /home/worker/security
    printf "role: mount\nsupernodes: [a:7400]\nmount_point: /mnt/unit\nsecurity: /etc/dbfs/security\n" >/etc/dbfs/unit.yaml
    dbfs mount /mnt/fstab --persistent
    systemctl enable --now dbfs-mount@unit
    dbfs mount /mnt/daemon --daemon
    mkdir -m 777 /mnt/fstab/{fstab,unit,daemon,user}'
  as_owner user 'dbfs mount a:7400 /mnt/user --daemon -o security=/home/worker/security'
}

# start_writer WAY: starts a program that holds a lock, appends through one descriptor, and changes names.
start_writer() {
  as_owner "$1" 'cd /mnt/$way/$way
    (
      trap "touch /tmp/$way.ended" EXIT
      exec 3>>written 4>locked
      flock 4
      for ((n = 1; ; n++)); do
        mkdir $n && echo $n >&3 && rmdir $n || exit
        echo $n >/tmp/$way.new && mv /tmp/$way.{new,count}
        [[ ! -e /tmp/over ]] || break
        sleep 0.1
      done
    ) </dev/null >/dev/null 2>/tmp/$way.errors &'
}

has_progressed() { on a bash -c 'before=$(cat "$0.count"); sleep 1; [[ -e $0.ended || $(cat "$0.count") != "$before" ]]' "/tmp/$1"; }
has_successor() { [[ $(recorded "$1" pid) != "$2" ]]; }

# await_successor WAY DAEMON EVENT: the program continues with a new daemon, and another mount finds its file locked.
await_successor() {
  local other=daemon
  [[ $1 != daemon ]] || other=unit
  await 90 "$1: a successor after $3" has_successor "$1" "$2"
  await 90 "$1: the program continues after $3" has_progressed "$1"
  expect "$1: errors after $3" "$(on a cat "/tmp/$1.errors" | grep . || echo none)" none
  ! on a flock -n "/mnt/$other/$1/locked" true || die "systemd-test: $1: a lock is lost after $3"
}

crash_and_reload() {
  local daemon
  daemon=$(recorded "$1" pid)
  on a bash -c "kill -KILL $daemon"
  await_successor "$1" "$daemon" "a crash"
  daemon=$(recorded "$1" pid)
  if [[ $1 == unit ]]; then on a systemctl reload dbfs-mount@unit; else as_owner "$1" 'dbfs mount --reload /mnt/$way'; fi
  await_successor "$1" "$daemon" "a reload"
}

upgrade_package() {
  local way
  local -A daemons=()
  for way in "${ways[@]}"; do daemons[$way]=$(recorded "$way" pid); done
  run_on a "apt-get install -q -y --reinstall ./dbfs_${version}_amd64.deb"
  for way in fstab unit daemon; do await_successor "$way" "${daemons[$way]}" "an upgrade of the package"; done
  # The keeper of an ordinary user must find the new installation too.
  on a bash -c "kill -KILL ${daemons[user]}"
  await_successor user "${daemons[user]}" "a crash that follows an upgrade"
}

has_exited() { ! on a test -e "/proc/$1/fd/0"; }

restarts() {
  local way keeper
  power_on_installed a
  run_on a 'dbfs init --address a --replicas 1'
  mount_in_all_ways
  for way in "${ways[@]}"; do start_writer "$way"; done
  for way in "${ways[@]}"; do await 60 "$way: the program has started" on a test -e "/tmp/$way.count"; done
  for way in "${ways[@]}"; do crash_and_reload "$way"; done
  upgrade_package
  expect "restarts of the unit" "$(on a systemctl show --value -p NRestarts dbfs-mount@unit)" 0

  on a touch /tmp/over
  for way in "${ways[@]}"; do
    await 60 "$way: the program has ended" on a test -e "/tmp/$way.ended"
    on a bash -euc 'test ! -s "/tmp/$0.errors"; seq "$(cat "/tmp/$0.count")" | cmp - "/mnt/fstab/$0/written"' "$way"
  done
  for way in daemon user; do
    keeper=$(recorded "$way" keeper_pid)
    as_owner "$way" 'umount /mnt/$way'
    await 60 "$way: the keeper exits after an unmount" has_exited "$keeper"
  done
  on a bash -c 'echo last >/mnt/unit/unit/last; echo last >/mnt/fstab/fstab/last'
  power_off a
  power_on a
  check_stop a
  expect "files that were written before a shutdown" "$(on a cat /mnt/unit/{unit,fstab}/last | xargs)" "last last"
}
