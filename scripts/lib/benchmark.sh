# Runs benchmarks that are written in Java among the tests. Sourced, not run; needs $root.
# shellcheck shell=bash

. "${root:?}/scripts/lib/packages.sh"
. "${root:?}/scripts/lib/build.sh"

# run_experiments CLASS "KNOWN..." [EXPERIMENT...]: runs the given experiments of a class below io.dbfs.test, or all known ones.
run_experiments() {
  local class=io.dbfs.test.$1 known=$2 experiment experiments sources annotations
  shift 2
  for experiment in "$@"; do
    [[ " $known " == *" $experiment "* ]] || die "$experiment: no such experiment (see --help)" 2
  done
  read -ra experiments <<<"${*:-$known}"
  require_packages run build test
  require_build

  benchmark_place=$(mktemp -d "${root:?}/target/benchmark.XXXXXX")
  trap 'rm -rf --one-file-system "$benchmark_place"' EXIT
  mkdir "$benchmark_place/classes" "$benchmark_place/data"
  sources=$root/test/src/test/java
  annotations=$(annotation_path)
  "$JAVA_HOME/bin/javac" --release 17 -d "$benchmark_place/classes" -cp "$annotations${build:?}/lib/*" \
    -sourcepath "$sources:$root/test/src/main/java:$root/testing/src/main/java" "$sources/${class//.//}.java"
  LC_ALL=C.UTF-8 "$JAVA_HOME/bin/java" -Xmx2g -XX:+UseSerialGC -Dcom.google.protobuf.use_unsafe_pre22_gencode=true \
    -cp "$benchmark_place/classes:$build/lib/*" "$class" "$root/scripts/dbfs" "$benchmark_place/data" "${experiments[@]}"
}
