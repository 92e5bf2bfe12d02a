# Restarts the daemon of `dbfs mount --wait` when it dies. Sourced, not run.
# shellcheck shell=bash

# The supervisor gives up after this many consecutive daemons have exited within stable_seconds of their start.
failed_starts_max=10
stable_seconds=30

# needs_supervisor ARGUMENT...: whether a command line of the mount role asks for a supervisor that it does not have yet.
needs_supervisor() {
  local argument
  [[ $1 == mount && -z ${DBFS_SUPERVISED:-} ]] || return 1
  for argument in "$@"; do
    [[ $argument != --wait ]] || return 0
  done
  return 1
}

# supervise COMMAND...: runs the daemon until it is unmounted or asked to stop, and exits with its status.
supervise() {
  local daemon status started failures=0 stopping='' idle
  export DBFS_SUPERVISED=1
  # A pipe that never has data: reading it with a timeout sleeps without starting a process.
  exec {idle}<> <(:)
  trap 'stopping=yes; kill -TERM "${daemon:-}" 2>/dev/null || true' TERM INT HUP
  while true; do
    started=$(uptime_seconds)
    "$@" {idle}<&- &
    daemon=$!
    [[ -z $stopping ]] || kill -TERM "$daemon" 2>/dev/null || true
    # `dbfs mount --daemon` returns when the daemon has closed the standard output, so no copy may stay open here.
    exec >/dev/null
    await_daemon
    case $status in
      # The mount was unmounted, or the daemon got SIGHUP, SIGINT or SIGTERM.
      0 | 129 | 130 | 143) exit "$status" ;;
      # The first daemon has reported why it cannot mount.
      1 | 2) [[ -n ${DBFS_SUCCESSOR:-} ]] || exit "$status" ;;
    esac
    (($(uptime_seconds) - started < stable_seconds)) || failures=0
    if ((++failures > failed_starts_max)); then
      echo "dbfs: the mount's daemon has failed $failures times in a row and is not restarted; see its log" >&2
      exit 1
    fi
    [[ -n $stopping ]] || echo "dbfs: the mount's daemon has died with status $status and is restarted" >&2
    [[ -n $stopping ]] || ((failures == 1)) || pause "$failures"
    [[ -z $stopping ]] || exit "$status"
    export DBFS_SUCCESSOR=1
  done
}

# await_daemon: waits until $daemon has died, and sets $status. A killed daemon may keep a thread in the kernel until its successor aborts
# the FUSE connection, and `wait` would block until then. A main thread that is a zombie therefore counts as killed.
await_daemon() {
  local stat zombie_polls=0
  while read -r stat 2>/dev/null <"/proc/$daemon/stat"; do
    # A process that exits normally is a zombie too, but only briefly.
    if [[ ${stat##*) } == Z* ]] && ((++zombie_polls > 4)); then
      status=137
      return
    fi
    pause 0.5
  done
  status=0
  wait "$daemon" || status=$?
}

# pause SECONDS
pause() { read -r -t "$1" -u "$idle" _ || true; }

# uptime_seconds: prints a time that does not jump when the clock is set.
uptime_seconds() {
  local seconds
  IFS=. read -r seconds _ </proc/uptime
  echo "$seconds"
}
