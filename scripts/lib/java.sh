# Finds a supported Java. Sourced, not run; the Debian package also embeds it in its preinst script.
# shellcheck shell=bash

# The oldest supported Java version.
java_oldest=25

# find_java [javac]: sets JAVA_HOME to a Java that is new enough, with a compiler if requested; fails if there is none. Prefers
# the current JAVA_HOME, then the PATH.
find_java() {
  local program=${1:-java} path candidate
  ! use_java "${JAVA_HOME:-}" "$program" || return 0
  path=$(readlink -f "$(type -P "$program")") || true
  for candidate in "${path%/bin/*}" /usr/lib/jvm/*; do
    ! use_java "$candidate" "$program" || return 0
  done
  return 1
}

# use_java HOME PROGRAM: selects the Java in this directory if it has the program and is new enough.
use_java() {
  local line release=''
  [[ -n $1 && -x $1/bin/java && -x $1/bin/$2 ]] || return 1
  # Reading the file "release" is fast; without one, run java.
  if [[ -r $1/release ]]; then
    while read -r line; do
      [[ $line != JAVA_VERSION=* ]] || release=${line#*=}
    done <"$1/release"
  fi
  [[ -n $release ]] || release=$("$1/bin/java" -version 2>&1 | sed -n 's/.* version //p')
  release=${release//\"/}
  release=${release%%[!0-9]*}
  ((${release:-0} >= java_oldest)) || return 1
  export JAVA_HOME=$1
}

# java_package [javac]: prints the name of Debian's package.
java_package() {
  if [[ ${1:-} == javac ]]; then echo "openjdk-$java_oldest-jdk-headless"; else echo "openjdk-$java_oldest-jre-headless"; fi
}

# describe_missing_java [javac]: prints the cause and the remedy.
describe_missing_java() {
  echo "Java $java_oldest or newer${1:+, with a compiler,} was not found; install $(java_package "$@")" \
    "(Debian 13 or newer), or install Eclipse Temurin $java_oldest in /usr/lib/jvm"
}
