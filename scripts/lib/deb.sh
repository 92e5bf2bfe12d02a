# Makes the Debian package from a build. Sourced, not run; needs $root, packages.sh and layout.sh.
# shellcheck shell=bash

. "$root/scripts/lib/cache.sh"
. "$root/scripts/lib/package-tree.sh"
. "$root/scripts/lib/wheel.sh"

# make_deb VERSION FILE: packs the build in $build. For tests of upgrades, that may be of an earlier release, with its units in $units.
make_deb() (
  umask 022
  tree=$(mktemp -d "$root/target/deb.XXXXXX")
  trap 'rm -rf "$tree"' EXIT
  chmod 755 "$tree"
  select_architecture "${architecture:-}"
  lay_out_package "$tree"
  [[ -n ${release_scripts:-} ]] || add_python "$tree"
  debian_changelog "$1" | gzip -9n >"$tree/usr/share/doc/dbfs/changelog.gz"
  install -D -m 644 "$root/deploy/debian/lintian-overrides" "$tree/usr/share/lintian/overrides/dbfs"
  add_control "$1" "$tree"
  # Jars are already compressed: more than a fast try is a waste of time.
  dpkg-deb --root-owner-group -Zgzip -z1 --build "$tree" "$2.new" >/dev/null
  mv "$2.new" "$2"
)

# require_package VERSION: for tests; builds DBFS and its package, and sets $package to that file.
require_package() {
  require_build
  shared package make_package_in "$1"
  package=$cached/dbfs.deb
}

# make_package_in VERSION DIR
make_package_in() {
  mkdir "$2"
  make_deb "$1" "$2/dbfs.deb"
}

# add_python TREE: installs the Python client for the system's interpreter, and keeps its wheel for virtual environments.
add_python() {
  make_wheel "$1/usr/share/dbfs/python"
  mkdir -p "$1/usr/lib/python3/dist-packages"
  unzip -q "$1"/usr/share/dbfs/python/*.whl -d "$1/usr/lib/python3/dist-packages"
  # Without this list, pip leaves the files to the package manager.
  rm "$1"/usr/lib/python3/dist-packages/*.dist-info/RECORD
  chmod -R u=rwX,go=rX "$1/usr/lib/python3" "$1/usr/share/dbfs/python"
}

# debian_changelog VERSION: CHANGELOG.md from this release on, in Debian's format, without links.
debian_changelog() {
  local line release='' date maintainer
  maintainer=$(sed -n 's/^Maintainer: //p' "$root/deploy/debian/control")
  while IFS= read -r line; do
    case $line in
      '## '*)
        [[ -z $release ]] || printf '\n -- %s  %s\n\n' "$maintainer" "$date"
        read -r _ line date <<<"$line"
        [[ -n $release || $line == "$1" ]] || continue
        release=$line
        # An unreleased version gets the current time, which is later than a release of the same day.
        date=$(sed -n 's/^(\([0-9-]*\))$/\1/p' <<<"$date")
        date=$(LC_ALL=C date -R -d "${date:-now}")
        printf 'dbfs (%s) stable; urgency=medium\n\n' "$release"
        ;;
      '* '*) [[ -z $release ]] || fold -s -w 74 <<<"$line" | sed 's/ *$//; 1s/^/  /; 2,$s/^/    /' ;;
    esac
  done < <(sed -zE 's/\n  +/ /g; s/\[([^]]*)\]\([^)]*\)/\1/g' "$root/CHANGELOG.md")
  [[ -n $release ]] || die "package-deb: CHANGELOG.md has no release $1"
  printf '\n -- %s  %s\n' "$maintainer" "$date"
}

# add_control VERSION TREE
add_control() {
  local script size
  mkdir "$2/DEBIAN"
  size=$(du -sk --apparent-size "$2" | cut -f 1)
  sed "s/@VERSION@/$1/; s/@SIZE@/$size/; s/@ARCHITECTURE@/$architecture/" "$root/deploy/debian/control" >"$2/DEBIAN/control"
  # Earlier releases mount with libfuse 2, and run on Debian's default Java.
  [[ -z ${release_scripts:-} ]] || sed -i 's/^Depends: .*/&, libfuse2, default-jre-headless/' "$2/DEBIAN/control"
  for script in preinst postinst prerm postrm; do
    install -m 755 "$root/deploy/debian/$script" "$2/DEBIAN/"
  done
  sed -i -e "/^# @JAVA@\$/{r $root/scripts/lib/java.sh" -e 'd}' "$2/DEBIAN/preinst"
  cp "$root/deploy/debian/triggers" "$2/DEBIAN/"
  (
    cd "$2"
    find etc -type f -printf '/%p\n' | sort >DEBIAN/conffiles
    find usr -type f -print0 | sort -z | xargs -0 md5sum >DEBIAN/md5sums
  )
}
