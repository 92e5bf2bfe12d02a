# The previous release, for tests of upgrades. Sourced, not run; needs $root and packages.sh, for packages deb.sh.
# shellcheck shell=bash

. "$(dirname "${BASH_SOURCE[0]}")/cache.sh"

# select_release VERSION: sets $previous_release and its commit, because a clone may lack tags.
select_release() {
  previous_release=$1
  case $1 in
    0.1.0) previous_commit=00ae963 ;;
    0.2.0) previous_commit=a7189485 ;;
    0.3.0) previous_commit=2ac2143c ;;
    *) die "release $1: unknown (expected: 0.1.0, 0.2.0 or 0.3.0)" 2 ;;
  esac
}

# By default tests start from the oldest supported release, whose upgrade has the most steps.
select_release 0.1.0

# require_previous_release: builds the previous release, and sets $OLD_DBFS to its command.
require_previous_release() {
  cached "releases/$previous_commit" extract_previous_release
  OLD_DBFS=$cached/scripts/dbfs
  "$OLD_DBFS" version >&2
}

# extract_previous_release DIR
extract_previous_release() {
  mkdir "$1"
  git -C "$root" archive "$previous_commit" | tar x -C "$1" ||
    die "the sources of release $previous_release are not in this clone (it needs the history: git fetch --unshallow)"
}

# make_previous_deb FILE: its package.
make_previous_deb() (
  home=${OLD_DBFS%/scripts/dbfs}
  build=$(readlink -f "$home/target/dbfs/current")
  architecture=all
  units=$home/systemd
  release_scripts=$home/scripts
  make_deb "$previous_release" "$1"
)
