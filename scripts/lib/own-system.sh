# Starts and stops the systems that scripts/system-tests/programs tests. Sourced, not run; needs $root and build.sh.
# shellcheck shell=bash

# The daemons started here, by mount point.
declare -A own_daemons=()

# freeze_build DIR: copies the build, so that sources may change while scenarios start processes. Sets $DBFS to its command.
freeze_build() {
  lay_out "$1" -l
  # The build's class archives are valid for a hard link to its jar. On another filesystem, the copy makes its own.
  if ln -f "$build/dbfs.jar" "$1/" 2>/dev/null; then find "$build" -maxdepth 1 -name '*.jsa' -exec ln -t "$1" {} +; fi
  export DBFS=$1/scripts/dbfs
}

# start_own_system DATA DIR [ARGUMENT...]: runs `dbfs up` with a separate run directory, so that it does not affect other systems.
start_own_system() {
  export DBFS_RUN=$1.run
  start_mount_daemon "$2" up "$2" --data "$1" "${@:3}"
}

# start_second_mount DIR DIR2: mounts the filesystem of DIR on DIR2 too, unless already mounted.
start_second_mount() {
  local supernodes
  [[ -z ${own_daemons[$2]:-} ]] || return 0
  supernodes=$(noted "$1" supernodes) && start_mount_daemon "$2" mount "$supernodes" "$2"
}

# start_mount_daemon DIR ARGUMENT...: starts it in the foreground as a child process, so that it can be stopped at any stage.
start_mount_daemon() {
  local directory=$1 end=$((SECONDS + 120 * patience))
  shift
  mkdir -p "$directory"
  # The launcher becomes the daemon.
  "$DBFS" "$@" </dev/null >"$directory.log" 2>&1 &
  own_daemons[$directory]=$!
  until noted "$directory" pid >/dev/null 2>&1; do
    if ! kill -0 "${own_daemons[$directory]}" 2>/dev/null || ((SECONDS > end)); then
      say "$directory: not mounted:" && tail -n 5 "$directory.log" >&2
      return 1
    fi
    sleep 0.2
  done
}

# stop_own_daemons: stops mounts before servers; a daemon that does not stop in time is killed, which counts as a failure.
stop_own_daemons() {
  local directory daemon failed=0
  for directory in $(printf '%s\n' "${!own_daemons[@]}" | sort -r); do
    daemon=${own_daemons[$directory]}
    kill "$daemon" 2>/dev/null
    timeout $((60 * patience)) tail --pid="$daemon" -f /dev/null || { kill -9 "$daemon" 2>/dev/null && failed=1; }
    ! grep -q " $directory " /proc/self/mounts || umount -l "$directory" || failed=1
  done
  return "$failed"
}

# noted DIR KEY: a value from the run record of a mount's daemon.
noted() {
  python3 - "${DBFS_RUN:-/run/dbfs}" "$(realpath "$1")" "$2" <<'PYTHON'
import json, pathlib, sys
folder, mount_point, key = sys.argv[1:]
for note in pathlib.Path(folder).glob('*.json'):
    run = json.loads(note.read_text())
    if run['mount_point'] == mount_point:
        print(','.join(run[key]) if isinstance(run[key], list) else run[key])
        sys.exit()
sys.exit('%s: no daemon of this user serves it' % mount_point)
PYTHON
}

# processor_seconds PID...: CPU time used by these processes so far.
processor_seconds() {
  local pid ticks=0
  for pid in "$@"; do
    # After the name, which is in parentheses, user and system time are the 12th and 13th fields.
    ticks=$((ticks + $(sed 's/.*) //' "/proc/$pid/stat" | awk '{ print $12 + $13 }')))
  done
  awk "BEGIN { print $ticks / $(getconf CLK_TCK) }"
}
