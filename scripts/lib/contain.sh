# Runs a script so that none of its processes and mounts outlive it. Sourced, not run; needs packages.sh.
# shellcheck shell=bash

# contain COMMAND ARGUMENT...: called by a script at its start with its own command line. As root, reruns it in new process and
# mount namespaces and exits with its status: the kernel destroys both namespaces with their first process, which dies with this
# shell, so even after kill -9 no process or mount is left. Returns if already contained, or if namespaces are not available (not
# root, or in a container).
contain() {
  [[ -z ${DBFS_CONTAINED:-} ]] || return 0
  if [[ $EUID -ne 0 ]] || ! unshare --pid --fork --mount --mount-proc true 2>/dev/null; then
    say "processes and mounts of a run that is killed may stay behind: namespaces need root"
    return 0
  fi
  # A background command would ignore SIGINT, and so would every program under test.
  DBFS_CONTAINED=1 env --default-signal=INT setpriv --pdeathsig KILL \
    unshare --pid --fork --kill-child=KILL --mount --mount-proc "$@" </dev/null &
  local inner=$! status=0
  # shellcheck disable=SC2064 # the pid as it is now
  trap "kill -KILL $inner 2>/dev/null; exit 130" INT TERM HUP
  wait "$inner" || status=$?
  # On a host without a mount helper, dbfs links it into the copy that runs, which the script may have deleted.
  [[ -e /sbin/mount.fuse.dbfs ]] || rm -f /sbin/mount.fuse.dbfs
  exit "$status"
}

# use_private_network COMMAND ARGUMENT...: called by a script with its own command line, which it runs again under `isolate`.
# Returns in that second run, or if namespaces are not available. Needs $root.
use_private_network() {
  local isolate=${root:?}/scripts/lib/isolate
  [[ -z ${DBFS_PRIVATE_NETWORK:-} ]] && "$isolate" true 2>/dev/null || return 0
  DBFS_PRIVATE_NETWORK=1 exec "$isolate" "$@"
}

# private_namespaces: network namespaces created from now on are only visible here, and are removed with this namespace.
private_namespaces() {
  [[ -n ${DBFS_CONTAINED:-} ]] || return 0
  mkdir -p /run/netns && mount -t tmpfs none /run/netns
}
