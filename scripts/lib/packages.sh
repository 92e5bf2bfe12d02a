# Installs the distribution packages that the scripts need. Sourced, not run.

. "${BASH_SOURCE[0]%/*}/java.sh"

# say MESSAGE: prints progress on standard error, to keep standard output for the command's own output.
say() { printf 'dbfs: %s\n' "$*" >&2; }

# die MESSAGE [STATUS]: prints the error in one line, and exits.
die() {
  say "$1"
  exit "${2:-1}"
}

# is_packaged: whether the package dbfs installed these files (scripts/packaging/package-deb). Its dependencies are the package manager's.
is_packaged() { [[ $root == /usr/share/dbfs ]]; }

has_library() { [[ -n $(compgen -G "/lib/*/$1" || compgen -G "/usr/lib/*/$1" || compgen -G "/usr/lib*/$1") ]]; }

has_libfuse2() { has_library libfuse.so.2; }

# missing_packages [run|erasure|test|programs|bench|hosts|nfs|samba|migration|machines|packages|python|openssl|wheel|zip|rpm|browser|containers|kubernetes|search|clocks|lint]...: prints the names of missing packages, one per line.
missing_packages() {
  local need
  for need in "$@"; do
    case $need in
      run)
        command -v fusermount3 >/dev/null || command -v fusermount >/dev/null || echo fuse3
        ;;
      erasure)
        # It is optional, so it is only required where it can be installed automatically.
        ! command -v apt-get >/dev/null || has_library libisal.so.2 || echo libisal2
        ;;
      test)
        command -v fusermount3 >/dev/null || echo fuse3
        has_libfuse2 || echo libfuse2
        has_library libisal.so.2 || echo libisal2
        command -v git >/dev/null || echo git
        command -v sqlite3 >/dev/null || echo sqlite3
        command -v setfattr >/dev/null || echo attr
        command -v openssl >/dev/null || echo openssl
        command -v python3 >/dev/null || echo python3
        [[ -d /usr/lib/python3/dist-packages/grpc ]] || echo python3-grpcio
        [[ -d /usr/lib/python3/dist-packages/google/protobuf ]] || echo python3-protobuf
        command -v protoc >/dev/null || echo protobuf-compiler
        command -v grpc_python_plugin >/dev/null || echo protobuf-compiler-grpc
        command -v setfacl >/dev/null || echo acl
        command -v ps >/dev/null || echo procps
        command -v prometheus >/dev/null || echo prometheus
        command -v strace >/dev/null || echo strace
        command -v restic >/dev/null || echo restic
        command -v curl >/dev/null || echo curl
        command -v mkfs.ext4 >/dev/null || [[ -x /usr/sbin/mkfs.ext4 ]] || echo e2fsprogs
        command -v ip >/dev/null || echo iproute2
        command -v nsenter >/dev/null || echo util-linux
        ;;
      fusepy) [[ -f /usr/lib/python3/dist-packages/fusepy.py ]] || echo python3-fusepy ;;
      restic) command -v restic >/dev/null || echo restic ;;
      programs) missing_programs ;;
      hosts)
        command -v jq >/dev/null || echo jq
        command -v ip >/dev/null || echo iproute2
        command -v nsenter >/dev/null || echo util-linux
        ;;
      nfs)
        command -v ip >/dev/null || echo iproute2
        command -v rpcbind >/dev/null || echo rpcbind
        command -v nfs-cp >/dev/null || echo libnfs-utils
        command -v ganesha.nfsd >/dev/null || echo nfs-ganesha
        compgen -G '/usr/lib/*/ganesha/libfsalvfs.so' >/dev/null || echo nfs-ganesha-vfs
        ;;
      samba)
        [[ -x /usr/sbin/smbd ]] || echo samba
        compgen -G '/usr/lib/*/samba/vfs/fruit.so' >/dev/null || echo samba-vfs-modules
        command -v smbclient >/dev/null || echo smbclient
        command -v setfacl >/dev/null || echo acl
        [[ -d /usr/lib/python3/dist-packages/impacket ]] || echo python3-impacket
        ;;
      migration)
        command -v rsync >/dev/null || echo rsync
        command -v fpsync >/dev/null || echo fpart
        ;;
      packages)
        command -v debootstrap >/dev/null || echo debootstrap
        command -v lintian >/dev/null || echo lintian
        ;;
      rpm)
        command -v rpmbuild >/dev/null || echo rpm
        ;;
      machines)
        command -v debootstrap >/dev/null || echo debootstrap
        command -v systemd-nspawn >/dev/null || echo systemd-container
        command -v ip >/dev/null || echo iproute2
        command -v mkfs.ext4 >/dev/null || [[ -x /usr/sbin/mkfs.ext4 ]] || echo e2fsprogs
        ;;
      containers)
        command -v debootstrap >/dev/null || echo debootstrap
        command -v podman >/dev/null || echo podman
        command -v buildah >/dev/null || echo buildah
        command -v runc >/dev/null || echo runc
        command -v ip >/dev/null || echo iproute2
        ;;
      kubernetes)
        command -v containerd >/dev/null || echo containerd
        [[ -x /usr/lib/cni/bridge ]] || echo containernetworking-plugins
        command -v curl >/dev/null || echo curl
        command -v openssl >/dev/null || echo openssl
        command -v mkfs.ext4 >/dev/null || echo e2fsprogs
        command -v jq >/dev/null || echo jq
        ;;
      clocks) compgen -G '/usr/lib/*/faketime/libfaketimeMT.so.1' >/dev/null || echo libfaketime ;;
      lint)
        command -v git >/dev/null || echo git
        command -v shellcheck >/dev/null || echo shellcheck
        [[ -d /usr/lib/python3/dist-packages/flake8 ]] || echo flake8
        [[ -d /usr/lib/python3/dist-packages/mypy ]] || echo mypy
        ;;
      browser) command -v chromium >/dev/null || echo chromium ;;
      python) command -v python3 >/dev/null || echo python3 ;;
      ext4) command -v mkfs.ext4 >/dev/null || [[ -x /usr/sbin/mkfs.ext4 ]] || echo e2fsprogs ;;
      openssl) command -v openssl >/dev/null || echo openssl ;;
      search)
        command -v plocate >/dev/null || echo plocate
        ;;
      wheel)
        [[ -d /usr/lib/python3/dist-packages/pip ]] || echo python3-pip
        [[ -d /usr/lib/python3/dist-packages/setuptools ]] || echo python3-setuptools
        [[ -d /usr/lib/python3/dist-packages/wheel ]] || echo python3-wheel
        command -v protoc >/dev/null || echo protobuf-compiler
        command -v grpc_python_plugin >/dev/null || echo protobuf-compiler-grpc
        ;;
      zip)
        command -v zip >/dev/null || echo zip
        command -v unzip >/dev/null || echo unzip
        ;;
      glusterfs)
        command -v ip >/dev/null || echo iproute2
        command -v glusterd >/dev/null || echo glusterfs-server
        command -v glusterfs >/dev/null || echo glusterfs-client
        ;;
      moosefs)
        command -v ip >/dev/null || echo iproute2
        command -v mfsmaster >/dev/null || echo moosefs-master
        command -v mfschunkserver >/dev/null || echo moosefs-chunkserver
        command -v mfsmount >/dev/null || echo moosefs-client
        ;;
      delay)
        command -v tc >/dev/null || echo iproute2
        command -v wirefilter >/dev/null || echo vde-wirefilter
        command -v python3 >/dev/null || echo python3
        ;;
      bench)
        command -v fusermount3 >/dev/null || echo fuse3
        has_libfuse2 || echo libfuse2
        has_library libisal.so.2 || echo libisal2
        command -v gcc >/dev/null || echo gcc libc6-dev | tr ' ' '\n'
        command -v pkg-config >/dev/null || echo pkg-config
        pkg-config --exists fuse3 2>/dev/null || echo libfuse3-dev
        ;;
    esac
  done
}

# missing_programs: prints the packages of missing programs that scripts/system-tests/programs runs.
missing_programs() {
  local program
  # Each program, with its package if the name differs.
  for program in git sqlite3 rsync vim nano perl zip unzip bzip2 xz:xz-utils cpio patch make gcc ld:binutils python3 \
    setfattr:attr setfacl:acl ps:procps setpriv:util-linux restic npm; do
    command -v "${program%%:*}" >/dev/null || echo "${program##*:}"
  done
  [[ -e /usr/include/stdio.h ]] || echo libc6-dev
  compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || echo postgresql
}

# require_packages [run|build|erasure|test|programs|bench|hosts|nfs|samba|migration|machines|packages|python|openssl|wheel|zip|rpm|browser|containers|kubernetes|search|clocks|lint]...: installs missing packages, or prints what to install.
# Sets JAVA_HOME, with a compiler if something is to be built.
require_packages() {
  local missing compiler=''
  case " $* " in *' build '* | *' bench '*) compiler=javac ;; esac
  require_java $compiler
  mapfile -t missing < <(missing_packages "$@" | awk '!seen[$0]++')
  [[ ${#missing[@]} -eq 0 ]] || install_packages "${missing[@]}"
  if [[ " $* " == *' build '* ]]; then
    . "${BASH_SOURCE[0]%/*}/build-tools.sh"
    require_maven
  fi
}

# require_java [javac]: sets JAVA_HOME, after installing Java if it is missing and the distribution has it.
require_java() {
  local package
  ! find_java "$@" || return 0
  package=$(java_package "$@")
  if [[ $EUID -eq 0 ]] && ! is_packaged && apt_offers "$package"; then
    install_packages "$package"
  fi
  find_java "$@" || die "$(describe_missing_java "$@")"
}

apt_offers() { { apt-cache show "$1" || { apt-get update -q && apt-cache show "$1"; }; } >/dev/null 2>&1; }

install_packages() {
  command -v apt-get >/dev/null || die "missing: $* (apt-get is not available; install them manually)"
  [[ $EUID -eq 0 ]] && ! is_packaged || die "missing: $*; install them with: sudo apt-get install $*"
  say "installing $*"
  local log
  log=$(mktemp)
  if ! { apt_install "$@" || { apt-get update -q && apt_install "$@"; }; } >"$log" 2>&1; then
    tail -n 5 "$log" >&2
    die "apt-get could not install $* (full output: $log)"
  fi
  rm -f "$log"
}

# apt_install PACKAGE...: installs packages, but starts none of their services, now or at the next boot: tests run the programs
# themselves, and a service could take a port that this host needs.
apt_install() (
  policy=/usr/sbin/policy-rc.d
  # Another script must not remove the policy during this installation.
  exec 9<"${policy%/*}"
  flock --timeout 1800 9 || {
    echo "dbfs: another script has been installing packages for 30 minutes; stop it, and repeat the command" >&2
    exit 1
  }
  if [[ ! -e $policy ]]; then
    trap 'rm -f "$policy"' EXIT
    printf '#!/bin/sh\n# Of dbfs, while it installs packages: no service is to start.\nexit 101\n' >"$policy"
    chmod 755 "$policy"
  fi
  # Another installation, such as an unattended upgrade, may hold the lock.
  DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends -o DPkg::Lock::Timeout=300 "$@" </dev/null || exit
  [[ -d /run/systemd/system ]] || exit 0
  mapfile -t units < <(dpkg-query -L "$@" | sed -n 's#.*/systemd/system/\([^/@]*\.\(service\|socket\|timer\)\)$#\1#p')
  [[ ${#units[@]} -eq 0 ]] || systemctl disable "${units[@]}"
)
