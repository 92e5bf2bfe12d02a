# What the S3 test and the S3 benchmark share. Sourced, not run; needs $root and packages.sh.
# shellcheck shell=bash

# use_conda_programs DIR PACKAGE...: puts programs from conda-forge on the PATH. They are installed in DIR, or taken from the
# environment that DBFS_S3_PROGRAMS names.
use_conda_programs() {
  local prefix=${DBFS_S3_PROGRAMS:-$1}
  shift
  if [[ -z ${DBFS_S3_PROGRAMS:-} ]]; then
    command -v micromamba >/dev/null || die "micromamba is missing; install it to get these from conda-forge: $*"
    micromamba create --quiet --yes --no-pyc --prefix "$prefix" --override-channels --channel conda-forge "$@"
  fi
  PATH=$prefix/bin:$PATH
}

# isolate DIR: keeps dbfs and the S3 clients away from this host's systems, credentials and proxies, and from Amazon.
isolate() {
  local variable
  for variable in $(compgen -e); do
    case ${variable^^} in AWS_* | RCLONE_* | RESTIC_* | S3_* | TF_* | *_PROXY | DBFS_TOKEN | DBFS_AUTHORITY) unset "$variable" ;; esac
  done
  export DBFS_RUN=$1/run DBFS_SECURITY=$1/no-certificates
  export AWS_EC2_METADATA_DISABLED=true AWS_CONFIG_FILE=$1/aws-config AWS_SHARED_CREDENTIALS_FILE=$1/no-credentials
}

dbfs() { "${DBFS_COMMAND:-${root:?}/scripts/dbfs}" "$@"; }

# free_port: prints a port of 127.0.0.1 below 20000 that is unused, as is that port plus 10000, which SeaweedFS takes as well.
free_port() {
  python3 - <<'PYTHON'
import random, socket
while True:
    port = random.randrange(10000, 20000)
    try:
        with socket.create_server(('127.0.0.1', port)), socket.create_server(('127.0.0.1', port + 10000)):
            print(port)
            break
    except OSError:
        continue
PYTHON
}

# await WHAT COMMAND...: repeats a command until it succeeds, for at most two minutes.
await() {
  local what=$1 end=$((SECONDS + 120))
  shift
  until "$@"; do
    ((SECONDS < end)) || die "timed out waiting until $what"
    sleep 0.05
  done
}

listens() { (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

# profile_value KEY: prints a value from the profile that `dbfs user s3-key` has written.
profile_value() { sed -n "s/^$1 = //p" "$AWS_CONFIG_FILE"; }
