# Starts the Python package scripts/lib/suite. Sourced, not run; needs $root.
# shellcheck shell=bash disable=SC2154 # The caller sets root.
. "$root/scripts/lib/packages.sh"
. "$root/scripts/lib/contain.sh"

# run_suite COMMAND NEEDS ARGUMENT...: replaces the script COMMAND, after installing the packages for the words of NEEDS.
run_suite() {
  local command=$1 needs
  read -r -a needs <<<"$2"
  shift 2
  export LC_ALL=C.UTF-8
  cd "$root" || exit
  case " $* " in
    *' --help '* | *' -h '* | *' --status '*) type -P python3 >/dev/null || require_packages python ;;
    *)
      require_packages "${needs[@]}"
      contain "$root/scripts/$command" "$@"
      ;;
  esac
  exec python3 -B -c 'import runpy, sys; sys.path[0] = "scripts/lib"; runpy.run_module("suite", run_name="__main__")' \
    "$command" "$@"
}
