# Debian systems in directories, to install DBFS on. Sourced, not run; needs packages.sh.
# shellcheck shell=bash

. "$(dirname "${BASH_SOURCE[0]}")/cache.sh"

# require_debian SUITE [PACKAGE,...]: sets $cached to a minimal system of a release with these packages, which must stay as it is.
require_debian() { cached "debian/$1.$(cksum <<<"${2:-}" | cut -d ' ' -f 1)" fetch_debian "$1" "${2:-}"; }

# fetch_debian SUITE PACKAGE,... TREE: makes a minimal system of a release in a new directory, from the mirror that apt uses here.
fetch_debian() {
  local mirror
  say "fetching Debian $1"
  # shellcheck disable=SC2016 # apt's own placeholder
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' 'Label: Debian' | sed -n '1s|/$||p')
  debootstrap --variant=minbase ${2:+--include="$2"} "$1" "$3" ${mirror:+"$mirror"} >"$3.log" 2>&1 ||
    die "debootstrap could not fetch Debian $1 (whole output: $3.log)"
}

# require_java_layer: sets $cached to a layer for an overlay filesystem that adds this host's Java to a system. Debian 12 has no
# package of a supported Java.
require_java_layer() { cached "java/$(cksum <"$JAVA_HOME/release" | cut -d ' ' -f 1)" copy_java; }

# copy_java TREE
copy_java() {
  local home=$1/usr/lib/jvm/host
  install -d "$home"
  cp -rL "$JAVA_HOME"/{bin,conf,lib,release} "$home/" ||
    die "$JAVA_HOME: cannot be copied to a test system; set JAVA_HOME to a self-contained JDK, such as Eclipse Temurin"
}
