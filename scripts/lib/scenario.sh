# Common functions of the scenarios in scripts/system-tests/programs.d. Sourced by scripts/system-tests/programs, not run.
# shellcheck shell=bash
#
# A scenario starts in an empty directory of the filesystem under test with these variables:
#   $SECOND    the same directory on the second mount (on the local disk: the same path)
#   $SCRATCH   an empty directory on the local disk
#   $ROOT      this repository
#   $DBFS      the command of the build under test
#   $ON        dbfs or local
# It fails if any command fails. Messages of note are shown beside its result.

set -euo pipefail -E
shopt -s inherit_errexit
trap 'echo "line $LINENO: failed: $BASH_COMMAND" >&2' ERR

. "${BASH_SOURCE[0]%/*}/sample-tree.sh"

note() { printf '%s\n' "$*" >>"$SCRATCH/.notes"; }

fail() {
  echo "$*" >&2
  exit 1
}

# await SECONDS COMMAND...: repeats a command until it succeeds; the timeout can be extended.
await() {
  local end=$((SECONDS + $1 * ${PATIENCE:-1}))
  shift
  until "$@"; do
    ((SECONDS < end)) || fail "still not so: $*"
    sleep 0.1
  done
}

# each_ends PID...: waits for all processes, and fails if one has failed.
each_ends() {
  local pid failed=0
  for pid in "$@"; do
    wait "$pid" || failed=1
  done
  return "$failed"
}
