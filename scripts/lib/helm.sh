# Finds or fetches Helm. Sourced, not run; needs packages.sh and cache.sh.
# shellcheck shell=bash disable=SC2154

fetch_helm() { micromamba create --quiet --yes --prefix "$1" --override-channels --channel conda-forge kubernetes-helm=4.2; }

# require_helm STATUS: puts helm on the PATH, or exits with this status.
require_helm() {
  ! type -P helm >/dev/null || return 0
  command -v micromamba >/dev/null || die "helm is not on the PATH; install it, or micromamba to get it from conda-forge" "$1"
  cached helm-4.2 fetch_helm
  PATH=$cached/bin:$PATH
}
