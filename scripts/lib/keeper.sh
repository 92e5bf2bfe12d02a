# Starts the keeper of a mount, which holds its kernel connection and replaces its daemon. Sourced, not run; needs jvm.sh.
# shellcheck shell=bash disable=SC2154 # The launcher sets build.

# needs_keeper ARGUMENT...: whether a command line that serves a mount asks for a keeper that it does not have yet.
needs_keeper() {
  local argument wanted=${DBFS_IN_BACKGROUND:-}
  [[ ($1 == mount || $1 == up) && -z ${DBFS_KEEPER:-} ]] || return 1
  for argument in "$@"; do
    case $argument in
      --no-keeper) return 1 ;;
      --keeper | --wait | --host-keeper | --host-keeper=*) wanted=yes ;;
    esac
  done
  [[ -n $wanted ]]
}

# start_keeper LAUNCHER ARGUMENT...: replaces this process with the keeper, which runs the command line. It does next to nothing, so it
# gets no compiler and a tiny heap. It also gets only the jars that it needs, because the index of each jar stays in memory.
start_keeper() {
  local jars=("$build"/lib/{dbfs-{daemon,native,common,fuse-mount},jnr-ffi,jffi,asm,slf4j-api}-[0-9]*.jar)
  jvm=(
    -Xint -Xshare:off -Xms2m -Xmn1m -Xmx16m -XX:+UseSerialGC -XX:-UsePerfData -XX:+ExitOnOutOfMemoryError
    -Djnr.ffi.asm.enabled=false -Dslf4j.internal.verbosity=ERROR
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
    # The default mechanism runs a helper program of the JDK, which refuses to work for a JVM that was started before an upgrade of Java.
    -Djdk.lang.Process.launchMechanism=FORK
  )
  choose_tmpdir
  LC_ALL=C.UTF-8 MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-2} \
    exec "$JAVA_HOME/bin/java" "${jvm[@]}" -cp "$(IFS=: && echo "${jars[*]}")" io.dbfs.daemon.keeper.KeeperMain "$1" "$build" "${@:2}"
}
