# The directory for what the system tests download or build once: Debian systems and earlier releases of DBFS. Nothing in
# it depends on the tree under test, so all clones of a user share it. Sourced, not run.
# shellcheck shell=bash

test_cache=${DBFS_TEST_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/dbfs-test}

# cached NAME COMMAND...: sets $cached to the directory of this name. If it does not exist, the command creates it, at
# the path that is added as its last argument. An interrupted command leaves no entry.
cached() {
  local directory=$test_cache/$1 lock
  shift
  mkdir -p "${directory%/*}"
  exec {lock}>"$directory.lock"
  flock "$lock"
  if [[ ! -d $directory ]]; then
    rm -rf --one-file-system "$directory.new"
    "$@" "$directory.new"
    mv -T "$directory.new" "$directory"
  fi
  exec {lock}>&-
  # shellcheck disable=SC2034 # This is the result.
  cached=$directory
}

# shared NAME COMMAND...: like `cached`, but for what depends on the tree under test. The steps of one run of scripts/verify
# share it; otherwise it is in $place.
shared() { test_cache=${DBFS_VERIFY_SHARED:-${place:?}/built-once} cached "$@"; }
