# Builds the wheel of the Python client. Sourced, not run; needs $root and packages.sh.
# shellcheck shell=bash

# make_wheel DIR: writes dbfs-VERSION-py3-none-any.whl to a directory.
make_wheel() (
  require_packages wheel
  umask 022
  # setuptools writes next to the sources, and would reuse what an earlier build has left there.
  copy=$(mktemp -d)
  trap 'rm -rf "$copy"' EXIT
  # shellcheck disable=SC2154 # set by the caller
  (cd "$root" && cp -r --parents pom.xml proto/src/main/proto/dbfs/files.proto \
    sdk/python/{pyproject.toml,setup.py,dbfs_files.py,dbfs} "$copy")
  /usr/bin/python3 -m pip wheel --quiet --no-build-isolation --no-deps --no-index --no-cache-dir \
    --wheel-dir "$1" "$copy/sdk/python" >&2 || die "the wheel of the Python client could not be built"
)
