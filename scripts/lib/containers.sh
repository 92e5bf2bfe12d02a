# Containers and their images, which need no registry. Sourced, not run; needs packages.sh, deb.sh and debian.sh.
# shellcheck shell=bash
#
# Uses these variables:
#   $program   the script's name, for its messages
#   $place     an empty directory of this run
#   $version   of DBFS

home=$root/target/containers
base=localhost/debian:13-slim
# Podman wants to raise these, which not every host allows.
limits=(--ulimit "nofile=$(ulimit -n):$(ulimit -n)" --ulimit nproc=4000:4000)

# forget_containers: as after a reboot: images outlast a run, containers do not.
forget_containers() {
  mkdir -p "$home/state"
  mount -t tmpfs tmpfs "$home/state"
}

podman() {
  command podman --root "$home/storage" --runroot "$home/state" --storage-driver overlay --cgroup-manager cgroupfs --events-backend file \
    --runtime runc "$@"
}

# build_image NAME FOLDER DOCKERFILE [OPTION...]
build_image() {
  podman build --isolation chroot --network host "${limits[@]}" --build-arg "BASE=$base" "${@:4}" -t "$1" -f "$3" "$2" \
    >"$place/build.log" 2>&1 || die "$(tail -n 5 "$place/build.log")"
}

# build_dbfs_image NAME: the image of deploy/container, on a base of its own, unless it has been made of the same build before.
build_dbfs_image() {
  local contents file=$root/deploy/container/Dockerfile
  contents=$({ echo "$build" && cat "$file" "$root"/scripts/{dbfs,{,u}mount.dbfs,lib/{archive-*,{packages,java,jvm,keeper}.sh}}; } | sha256sum | cut -c 1-32)
  [[ $(podman image inspect --format '{{index .Labels "contents"}}' "$1" 2>/dev/null) != "$contents" ]] || return 0
  if ! podman image exists "$base"; then
    require_debian trixie
    tar -c -C "$cached" . | podman import - "$base" >/dev/null
  fi
  require_package "$version"
  build_image "$1" "${package%/*}" "$file" --build-arg PACKAGE=dbfs.deb --label "contents=$contents"
}

# await SECONDS WHAT COMMAND...
await() {
  local end=$((SECONDS + $1)) what=$2
  shift 2
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < end)) || die "$program: not so in time: $what"
    sleep 0.5
  done
}
