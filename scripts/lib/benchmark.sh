# Builds and runs the Java benchmarks. Sourced, not run; needs $root.
# shellcheck shell=bash

. "${root:?}/scripts/lib/packages.sh"
. "${root:?}/scripts/lib/build.sh"

# build_benchmarks: compiles the module bench if necessary, and sets bench_class_path.
build_benchmarks() {
  local classes=${root:?}/target/bench annotations
  require_packages run build
  # A change to the sources of any module, including this one, causes a new build.
  require_build
  bench_class_path="$classes:${build:?}/lib/*"
  [[ ! $classes/stamp -nt $build/stamp ]] || return 0
  rm -rf "$classes"
  mkdir -p "$classes"
  annotations=$(annotation_path)
  find "$root"/{bench,test}/src/main/java -name '*.java' \
    -exec "$JAVA_HOME/bin/javac" --release 25 -proc:none -d "$classes" -cp "$annotations$bench_class_path" {} +
  touch "$classes/stamp"
}

# run_group PREFIX [EXPERIMENT...]: runs the given experiments of a group, or all of them, with one supernode process.
run_group() {
  local prefix=$1 IFS=,
  shift
  [[ ${1:-} != --help && ${1:-} != -h ]] || exec "$root/scripts/bench" --help
  local names=("${@#"$prefix"-}")
  names=("${names[@]/#/$prefix-}")
  mkdir -p "$root/target"
  exec "$root/scripts/bench" --supernodes 1 --data "$root/target" --only "${names[*]:-${prefix}s}"
}
