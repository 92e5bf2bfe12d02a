# Starts the Python package scripts/lib/suite. Sourced, not run; needs $root.
# shellcheck shell=bash disable=SC2154 # The caller sets root.
. "$root/scripts/lib/packages.sh"
. "$root/scripts/lib/contain.sh"

# run_suite COMMAND NEEDS ARGUMENT...: replaces the script COMMAND, after installing the packages for the words of NEEDS.
run_suite() {
  local command=$1 needs
  # PYTHONPATH would reach the programs under test.
  local suite=(python3 -B -c 'import runpy, sys; sys.path[0] = "scripts/lib"; runpy.run_module("suite", run_name="__main__")')
  read -r -a needs <<<"$2"
  shift 2
  export LC_ALL=C.UTF-8
  cd "$root" || exit
  type -P python3 >/dev/null || require_packages python
  case " $* " in
    *' --help '* | *' -h '* | *' --status '*) ;;
    *)
      "${suite[@]}" --check "$command" "$@" || exit
      require_packages "${needs[@]}"
      contain "$root/scripts/$command" "$@"
      ;;
  esac
  exec "${suite[@]}" "$command" "$@"
}
