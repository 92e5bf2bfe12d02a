# Builds the jars if they are older than the sources. Sourced, not run; needs $root and packages.sh.
#
# target/dbfs/current -> build-N/: copies of the jars of one build, so that running daemons keep their files during the next
# build.

. "$root/scripts/lib/layout.sh"
build_home=$root/target/dbfs

# sources_newer_than FILE: whether any source is newer, or any source directory (if a file was removed).
sources_newer_than() {
  local line paths=("$root/pom.xml")
  while read -r line; do
    [[ $line =~ ^\<module\>(.*)\</module\>$ ]] || continue
    paths+=("$root/${BASH_REMATCH[1]}/pom.xml" "$root/${BASH_REMATCH[1]}/src/main")
  done <"$root/pom.xml"
  [[ -n $(find "${paths[@]}" -newer "$1" -print -quit 2>/dev/null) ]]
}

is_built() { [[ -f $build_home/current/stamp ]] && ! sources_newer_than "$build_home/current/stamp"; }

# require_build: builds if necessary, and sets $build to the build's directory.
require_build() {
  if ! is_built; then
    require_packages build
    mkdir -p "$build_home"
    # If several start at once, one builds, and the others wait for it.
    exec {build_lock}>"$build_home/lock"
    flock "$build_lock"
    is_built || make_build
    exec {build_lock}>&-
  fi
  build=$(readlink -f "$build_home/current")
}

# Compile-time annotations: dependencies of libraries that are not needed at run time.
annotation_jars=error_prone_annotations,jspecify,annotations,animal-sniffer-annotations,j2objc-annotations,jsr305,checker-qual

# annotation_path: the annotations that sources need and a build leaves out, as a prefix for a class path. Maven has fetched them.
annotation_path() { find "$HOME/.m2/repository" \( -name 'jspecify-*.jar' -o -name 'error_prone_annotations-*.jar' \) -printf '%p:'; }

make_build() {
  local stamp log=$build_home/build.log next
  say "building; the first build fetches libraries and takes some minutes (whole output: $log)"
  stamp=$(mktemp "$build_home/stamp.XXXXXX")
  if ! (cd "$root" && mvn -B -Punchecked -Dmaven.test.skip=true -Djacoco.skip=true package \
      org.apache.maven.plugins:maven-dependency-plugin:build-classpath -Dmdep.outputFile=target/unchecked/classpath \
      -DincludeScope=runtime "-DexcludeArtifactIds=$annotation_jars" -pl cli -am) 2>&1 | show_progress "$log"; then
    rm -f "$stamp"
    grep -m 5 -E '^\[(ERROR|WARNING)\] .*\.java:' "$log" >&2 || grep -m 5 '^\[ERROR\]' "$log" >&2 || tail -n 5 "$log" >&2
    die "the build failed (whole output: $log)"
  fi
  next=$(mktemp -d "$build_home/build-XXXXXX")
  chmod 755 "$next"
  collect_jars "$next"
  chmod 644 "$stamp"
  # Use the start time of the build, so that sources changed during the build count as newer.
  mv "$stamp" "$next/stamp"
  activate "$next"
}

# show_progress LOG: writes Maven's output to a file, and prints the current module and the number of downloaded files.
show_progress() {
  local line words fetched=0
  while IFS= read -r line; do
    printf '%s\n' "$line" >&3
    case $line in
      '[INFO] Building DBFS '[a-z]*']')
        read -r -a words <<<"$line"
        say "building: module ${words[-1]//[\[\]]/}, ${words[3]}"
        ;;
      *'Downloaded from '*) ((++fetched % 100)) || say "building: $fetched files fetched" ;;
    esac
  done 3>"$1"
}

# collect_jars FOLDER: copies our jar and the libraries to FOLDER/lib, and creates FOLDER/dbfs.jar, whose manifest has the class
# path.
collect_jars() {
  local jar jars
  mkdir "$1/lib"
  # The file has no trailing newline, for which read reports a failure.
  IFS=: read -r -a jars <"$root/cli/target/unchecked/classpath" || [[ ${#jars[@]} -gt 0 ]]
  # By its version: the jar of an earlier version stays in that directory after a git pull.
  jars=("$root/cli/target/unchecked/dbfs-cli-$(sed -n 's|^  <version>\(.*\)</version>|\1|p' "$root/pom.xml").jar" "${jars[@]}")
  for jar in "${jars[@]}"; do
    case $jar in
      # Copy, do not link: Maven overwrites these files in the next build, and running daemons could not load further classes.
      "$root"/*) cp "$jar" "$1/lib/" ;;
      *) cp -l "$jar" "$1/lib/" 2>/dev/null || cp "$jar" "$1/lib/" ;;
    esac
  done
  # In manifests a line that starts with a space continues the previous one.
  { echo 'Class-Path: ' && printf '  lib/%s\n' "${jars[@]##*/}"; } >"$1/manifest"
  "$JAVA_HOME/bin/jar" --create --file "$1/dbfs.jar" --manifest "$1/manifest"
  rm "$1/manifest"
}
