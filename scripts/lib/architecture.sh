# The CPU architecture of a package. Sourced, not run; needs packages.sh.
# shellcheck shell=bash

# select_architecture [NAME]: sets $architecture to Debian's name for it. The default is that of this host.
select_architecture() {
  local name=${1:-$(uname -m)}
  case $name in
    amd64 | x86_64) architecture=amd64 ;;
    arm64 | aarch64) architecture=arm64 ;;
    all | noarch) architecture=all ;;
    *) die "--arch: $name: unknown architecture (expected: amd64, arm64 or all)" 2 ;;
  esac
}

rpm_architecture() {
  case $architecture in
    amd64) echo x86_64 ;;
    arm64) echo aarch64 ;;
    all) echo noarch ;;
  esac
}

# remove_foreign_libraries DIR: removes the native code for other platforms from the jars in a directory.
remove_foreign_libraries() {
  local own jar native foreign
  # The names that RocksDB, jffi, JNA and Netty use for Linux with glibc.
  case $architecture in
    amd64) own='rocksdbjni-linux64\.so|/x86_64-Linux/|/linux-x86-64/|_(linux|epoll)_x86_64\.so' ;;
    arm64) own='rocksdbjni-linux-aarch64\.so|/aarch64-Linux/|/linux-aarch64/|_(linux|epoll)_aarch_64\.so' ;;
    all) return ;;
  esac
  for jar in "$1"/*.jar; do
    native=$(unzip -Z1 "$jar" | sed -nE '/\.(so|a|dll|dylib|jnilib)$/p')
    [[ -n $native ]] || continue
    grep -qE "$own" <<<"$native" || die "package: ${jar##*/} has no native library for $architecture"
    mapfile -t foreign < <(grep -vE "$own" <<<"$native")
    [[ ${#foreign[@]} -eq 0 ]] || zip -q -d "$jar" "${foreign[@]}"
  done
}
