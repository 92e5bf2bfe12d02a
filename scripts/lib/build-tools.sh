# Provides Maven and Node.js, whose Debian packages are too old. Sourced, not run; needs packages.sh.
# shellcheck shell=bash

maven_oldest=3.10
maven_fetched=3.10.3
node_oldest=26

# is_at_least VERSION OLDEST
is_at_least() { [[ -n $1 ]] && printf '%s\n' "$2" "$1" | sort --version-sort --check=quiet; }

maven_version() { mvn --batch-mode --version 2>/dev/null | sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p'; }

# require_maven: puts a supported Maven on the PATH. If the host has none, one is downloaded to the user's cache.
require_maven() {
  local home=${XDG_CACHE_HOME:-$HOME/.cache}/dbfs/apache-maven-$maven_fetched
  ! is_at_least "$(maven_version)" "$maven_oldest" || return 0
  [[ -d $home ]] || fetch_maven "$home"
  export PATH=$home/bin:$PATH
}

# fetch_maven DIRECTORY: the older Maven downloads the newer one, so that the user's mirrors and proxies apply.
fetch_maven() {
  local download
  command -v mvn >/dev/null || install_packages maven
  say "fetching Maven $maven_fetched"
  mkdir -p "${1%/*}"
  download=$(mktemp -d "$1.XXXXXX")
  (cd "$download" && mvn --batch-mode --strict-checksums org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
    "-Dartifact=org.apache.maven:apache-maven:$maven_fetched:tar.gz:bin" -DoutputDirectory=.) >"$download/log" 2>&1 ||
    die "Maven $maven_fetched could not be fetched; put Maven $maven_oldest or newer on the PATH (full output: $download/log)"
  tar -x -f "$download"/*.tar.gz -C "$download" --no-same-owner
  # Another script may have been faster.
  mv --no-target-directory "$download/${1##*/}" "$1" 2>/dev/null || [[ -d $1 ]] || die "$1: cannot be created"
  rm -rf "$download"
}

require_node() {
  if ! is_at_least "$(node --print process.versions.node 2>/dev/null)" "$node_oldest" || ! command -v npm >/dev/null; then
    die "Node.js $node_oldest or newer was not found; install it with npm, and put both on the PATH"
  fi
}
