# The files of a package, the same for each package manager. Sourced, not run; needs $root, packages.sh and layout.sh.
# shellcheck shell=bash

. "$root/scripts/lib/architecture.sh"

# lay_out_package TREE: fills an empty directory with what the build in $build has on an installed system. For tests of upgrades, that may be
# of an earlier release, with its units in $units and its scripts in $release_scripts.
lay_out_package() {
  local unit example
  require_packages zip
  lay_out_program "$1/usr/share/dbfs"
  remove_foreign_libraries "$1/usr/share/dbfs/lib"
  if [[ -n ${release_scripts:-} ]]; then
    cp "$release_scripts"/{dbfs,mount.dbfs} "$1/usr/share/dbfs/scripts/"
    cp "$release_scripts"/lib/{packages,jvm}.sh "$1/usr/share/dbfs/scripts/lib/"
  fi
  chmod -R u=rwX,go=rX "$1"
  # An empty directory that belongs to the package, for class archives.
  mkdir -p "$1"/{etc/dbfs,usr/{bin,sbin,lib/systemd/system},usr/share/{man/man1,man/man8,doc/dbfs},var/cache/dbfs}
  ln -s ../share/dbfs/scripts/dbfs "$1/usr/bin/dbfs"
  ln -s ../share/dbfs/scripts/mount.dbfs "$1/usr/sbin/mount.dbfs"
  ln -s mount.dbfs "$1/usr/sbin/mount.fuse.dbfs"
  ln -s ../share/dbfs/scripts/umount.dbfs "$1/usr/sbin/umount.fuse.dbfs"
  for unit in "${units:-$root/systemd}"/*; do
    sed 's|/usr/local/bin/dbfs|/usr/bin/dbfs|' "$unit" >"$1/usr/lib/systemd/system/$(basename "$unit")"
  done
  mkdir "$1/usr/lib/systemd/system/timers.target.wants"
  ln -s ../dbfs-{certificates,backup}.timer "$1/usr/lib/systemd/system/timers.target.wants/"
  for example in "$root"/deploy/examples/*.yaml; do
    cp "$example" "$1/etc/dbfs/$(basename "$example").example"
  done
  add_help "$1/usr/share"
  add_documents "$1/usr/share/doc/dbfs"
}

# add_help SHARE: man pages and completion.
add_help() {
  local dbfs=$root/scripts/dbfs
  "$dbfs" man-pages "$1/man/man1"
  gzip -9n "$1"/man/man1/*.1
  ln -s ../man1/dbfs-mount.1.gz "$1/man/man8/mount.dbfs.8.gz"
  ln -s ../man1/dbfs-mount.1.gz "$1/man/man8/mount.fuse.dbfs.8.gz"
  ln -s ../man1/dbfs-umount.1.gz "$1/man/man8/umount.fuse.dbfs.8.gz"
  mkdir -p "$1"/{bash-completion/completions,zsh/vendor-completions,fish/vendor_completions.d}
  # It is sourced, not run.
  "$dbfs" completion bash | sed '1{/^#!/d}' >"$1/bash-completion/completions/dbfs"
  "$dbfs" completion zsh >"$1/zsh/vendor-completions/_dbfs"
  "$dbfs" completion fish >"$1/fish/vendor_completions.d/dbfs.fish"
}

# add_documents FOLDER
add_documents() {
  local jar
  for jar in "$build"/lib/*.jar; do
    is_licensed "usr/share/dbfs/lib/${jar##*/}" || die "package: ${jar##*/}: deploy/debian/copyright has no license for it"
  done
  cp -r "$root/docs" "$root/deploy" "$root/README.md" "$1/"
  rm -r "$1"/deploy/{debian,examples,rpm}
  cp "$root/deploy/debian/copyright" "$1/"
}

# is_licensed PATH: whether a pattern in the file of licenses matches it; that for all other files does not count.
is_licensed() {
  local pattern
  while read -r pattern; do
    # shellcheck disable=SC2053 # it is a pattern
    [[ $1 != $pattern ]] || return 0
  done < <(sed -n 's/^\(Files:\)\{0,1\} \(usr.*\)/\2/p' "$root/deploy/debian/copyright"; echo 'usr/share/dbfs/lib/dbfs-*.jar')
  return 1
}

# record_checksum FILE: in SHA256SUMS beside it, for `sha256sum -c --ignore-missing SHA256SUMS`.
record_checksum() (
  cd "$(dirname "$1")"
  name=$(basename "$1")
  { sed "/  ${name//./\\.}\$/d" SHA256SUMS 2>/dev/null || true; sha256sum "$name"; } | sort -k 2 >SHA256SUMS.new
  mv SHA256SUMS.new SHA256SUMS
)
