# Debian machines with systemd, in containers on a network of their own. Sourced, not run, by a script that contain (contain.sh) has
# started again; needs packages.sh.
# shellcheck shell=bash
#
# Uses these variables:
#   $program   the script's name, for its messages
#   $tree      the system that all machines start with, which stays as it is; its layers are separated by colons
#   $place     an empty directory for their disks
#   $logs      where their journals go after a failure
#   $address   an array: the address of each machine that there may be, by its name

. "$(dirname "${BASH_SOURCE[0]}")/network.sh"

declare -A machine=()
# Further options of systemd-nspawn.
machine_options=()

# finish: for the trap on EXIT; shuts all machines down.
finish() {
  local status=$? host
  trap - EXIT
  [[ $status -eq 0 ]] || for host in "${!machine[@]}"; do
    on "$host" journalctl --no-pager -o short-monotonic -u 'dbfs-*' >"$logs/$host.log" 2>&1 || true
  done
  [[ $status -eq 0 ]] || echo "journals: $logs/*.log" >&2
  for host in "${!machine[@]}"; do power_off "$host"; done
  for host in "${!address[@]}"; do
    [[ ! -d $(cgroup_of "$host") ]] || find "$(cgroup_of "$host")" -depth -type d -delete || true
  done
  umount -l "$place"/*/root "$place"/*.data 2>/dev/null || true
  rm -rf --one-file-system "$place"
  exit "$status"
}

# await SECONDS WHAT COMMAND...: repeats a command until it succeeds. After each attempt it pauses for twice as long as the attempt
# took, from 0.5 to 5 seconds, because a command that starts a JVM would otherwise keep a CPU busy.
await() {
  local end=$((SECONDS + $1)) what=$2 began pause
  shift 2
  until began=${EPOCHREALTIME//[!0-9]/} && "$@"; do
    ((SECONDS < end)) || die "$program: not so in time: $what"
    pause=$((2 * (${EPOCHREALTIME//[!0-9]/} - began) / 1000))
    sleep "$((pause < 500 ? 500 : pause > 5000 ? 5000 : pause))e-3"
  done
}

# private_cgroups: systemd-nspawn passes the host's cgroup layout on to the machines, and newer releases only support version 2.
private_cgroups() {
  mount --make-rprivate /
  umount -l /sys/fs/cgroup && mount -t cgroup2 none /sys/fs/cgroup
}

# cgroup_of HOST
cgroup_of() { echo "/sys/fs/cgroup/dbfs-${place##*/}-$1"; }

# in_cgroup HOST COMMAND...: replaces this subshell with the command. In a shared cgroup, the systemd of one machine would
# remove the cgroups of the others' units.
in_cgroup() {
  mkdir -p "$(cgroup_of "$1")"
  echo 0 >"$(cgroup_of "$1")/cgroup.procs"
  exec "${@:2}"
}

# power_on HOST: starts a machine with its existing disk, or a new one. A data disk in $place/HOST.data appears as /srv/dbfs.
power_on() {
  local disk=$place/$1 host binds=(--bind=/dev/fuse) layers=$tree
  mkdir -p "$disk"/{written,work,root}
  [[ ! -L $disk/layer ]] || layers=$(readlink "$disk/layer"):$layers
  mount -t overlay overlay -o "lowerdir=$layers,upperdir=$disk/written,workdir=$disk/work" "$disk/root"
  # Journals outlive a reboot.
  mkdir -p "$disk/root/var/log/journal"
  echo "$1" >"$disk/root/etc/hostname"
  printf '127.0.0.1 localhost\n' >"$disk/root/etc/hosts"
  for host in "${!address[@]}"; do printf '%s %s\n' "${address[$host]}" "$host" >>"$disk/root/etc/hosts"; done
  # As created by Debian's installer.
  [[ $1 != b ]] || sed -i 's/^.* b$/127.0.1.1 b/' "$disk/root/etc/hosts"
  [[ ! -d $place/$1.data ]] || binds+=("--bind=$place/$1.data:/srv/dbfs")
  in_cgroup "$1" systemd-nspawn -q --register=no --keep-unit --link-journal=no --boot --console=pipe -D "$disk/root" --machine="dbfsh-$1" \
    --hostname="$1" --network-namespace-path="/run/netns/$1" "${binds[@]}" "${machine_options[@]}" </dev/null >"$place/$1.console" 2>&1 &
  machine[$1]=$!
  await 90 "machine $1 is up" is_up "$1"
}

# save_layer HOST DIR: shuts a new machine down, and moves what it has written to DIR. An installation spends most of its time
# on the class archives, so a test runs it once and starts its machines from this layer.
save_layer() {
  power_off "$1"
  rm -r "$place/$1/written/var/log/journal"
  mv "$place/$1/written" "$2"
  rm -r "${place:?}/$1"
}

# power_on_from LAYER HOST...: starts new machines with the files of a layer, which stays as it is.
power_on_from() {
  local host
  for host in "${@:2}"; do
    mkdir "$place/$host"
    ln -s "$1" "$place/$host/layer"
    power_on "$host"
  done
}

# on HOST COMMAND...: runs a command on a machine, as root.
on() {
  local init
  init=$(pgrep -P "${machine[$1]}") || return 1
  shift
  nsenter --target "$init" --all --wd=/ env -i -C /root HOME=/root PATH=/usr/local/bin:/usr/local/sbin:/usr/bin:/usr/sbin "$@" </dev/null
}

is_up() { [[ $(on "$1" systemctl is-system-running 2>/dev/null) == running ]]; }

# power_off HOST: shuts a machine down; kills it on timeout.
power_off() {
  local process=${machine[$1]}
  on "$1" systemctl --no-block poweroff >/dev/null 2>&1 || true
  timeout 60 tail --pid="$process" -f /dev/null || kill -9 "$process" 2>/dev/null || true
  unset "machine[$1]"
  umount -l "$place/$1/root"
}

# cut_power HOST: ends all processes of a machine at once; power_on starts it again.
cut_power() {
  kill -9 "$(pgrep -P "${machine[$1]}")"
  timeout 60 tail --pid="${machine[$1]}" -f /dev/null
  unset "machine[$1]"
  umount -l "$place/$1/root"
}

# check_system_calls HOST: no unit's filter has killed a process. systemd would restart it, so other checks can miss that.
check_system_calls() {
  local journal
  journal=$(on "$1" journalctl --no-pager -o cat _PID=1)
  ! grep -m 1 'status=31/SYS' <<<"$journal" || die "$program: $1: a process made a system call that its unit forbids"
}

# lose HOST: cuts the power of a machine and deletes its disk.
lose() {
  check_system_calls "$1"
  cut_power "$1"
  rm -rf "${place:?}/$1"
}

# expect WHAT ACTUAL EXPECTED
expect() {
  [[ $2 == "$3" ]] || die "$program: $1: $2 (expected: $3)"
  echo "$1: $2"
}

state_of() { on "$1" systemctl show --value -p ActiveState "$2"; }
