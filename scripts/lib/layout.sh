# Directory layout of builds without sources: installed, archived, or frozen for tests. Sourced, not run; needs $root, and $build,
# the directory with dbfs.jar and lib.
# shellcheck shell=bash

# lay_out DIR [-l]: copies everything that is needed at run time, the documents and the installer into a new directory.
lay_out() {
  lay_out_program "$@"
  cp "$root/LICENSE" "$root/README.md" "$1/"
  cp "$root"/scripts/{install,uninstall} "$1/scripts/"
  cp "$root/scripts/lib/layout.sh" "$1/scripts/lib/"
  cp -r "$root/docs" "$root/systemd" "$root/deploy" "$1/"
}

# lay_out_program DIR [-l]: copies the jars and the scripts that start them. -l: hard links libraries if possible; not for
# installations, because downloaded files belong to the user who fetched them.
lay_out_program() {
  mkdir -p "$1/scripts/lib"
  [[ ${2:-} == -l ]] && cp -rl "$build/lib" "$1/" 2>/dev/null || cp -r "$build/lib" "$1/"
  cp "$build/dbfs.jar" "$1/"
  cp "$root"/scripts/{dbfs,{,u}mount.dbfs} "$1/scripts/"
  cp "$root"/scripts/lib/{packages,java,jvm,keeper}.sh "$root"/scripts/lib/{archive-classes,archive-daemons,reload-mounts} "$1/scripts/lib/"
}

# activate BUILD: makes HOME/build-N the current build. Older ones are kept while processes use them.
activate() {
  local home
  home=$(dirname "$1")
  ln -sfn "$(basename "$1")" "$home/current.new"
  mv -T "$home/current.new" "$home/current"
  remove_old_builds "$1"
}

# remove_old_builds BUILD: removes all other builds, except recent ones, which a launcher may be about to start, and those in use.
remove_old_builds() {
  local old
  for old in "$(dirname "$1")"/build-*/; do
    old=${old%/}
    if [[ $old != "$1" && -n $(find "$old" -maxdepth 0 -mmin +60) ]] && ! grep -qsF "$old/" /proc/[0-9]*/cmdline; then
      rm -rf "$old"
    fi
  done
}
