# The part second_cluster of scripts/system-tests/systemd-test, whose functions and variables it uses. Sourced, not run.
# shellcheck shell=bash disable=SC2154,SC2016

# refuses HOST PATTERN COMMAND: the command must fail with status 2 and this message.
refuses() {
  local status=0
  on "$1" bash -c "$3" >"$place/output" 2>&1 || status=$?
  if ((status != 2)) || ! grep -q -- "$2" "$place/output"; then
    die "systemd-test: expected status 2 and '$2', but got $status: $(cat "$place/output")"
  fi
}

cluster_of() { on a dbfs why "/mnt/dbfs/$1" --json | python3 -c 'import json, sys; print(json.load(sys.stdin)["cluster"])'; }

# write_to_cluster NAME: creates files until one is in this cluster, and names that one after it.
write_to_cluster() {
  on a bash -euc "cd /mnt/dbfs; rm -f in-$1; head -c 3M /dev/urandom | tee /root/in-$1 >in-$1; sync in-$1"
  [[ $(cluster_of "in-$1") == "$1" ]]
}

files_in() {
  on a dbfs cluster list --json |
    python3 -c 'import json, sys; print(*(c["files"] for c in map(json.loads, sys.stdin) if c["name"] == sys.argv[1]))' "$1"
}

has_files() { (($(files_in "$1") >= $2)); }

check_join_errors() {
  run_on a 'dbfs token create --role node'
  refuses g 'secnod does not exist' "dbfs join $TOKEN --address g --cluster secnod"
  refuses g 'second already exists' "dbfs join $TOKEN --address g --new-cluster second"
  expect "g: configuration files after these errors" "$(on g find /etc/dbfs -name '*.yaml' | wc -l)" 0
  refuses e 'already belongs to cluster second' "dbfs join $TOKEN --address e --cluster main"
}

check_cluster_outage() {
  local host
  for host in d e f; do cut_power "$host"; done
  await 120 "files can be created without the second cluster" \
    on b bash -euc 'cd "$(mktemp -d -p /mnt/dbfs)"; for i in {1..20}; do echo data >$i; done; sync {1..20}'
  expect "a file of the first cluster" "$(on b cat /mnt/dbfs/in-main | sha256sum)" "$(sha256sum <"$place/a/root/root/in-main")"
  for host in d e f; do power_on "$host"; done
  await_healthy 3 6
  expect "a file of the second cluster" "$(on b cat /mnt/dbfs/in-second | sha256sum)" "$(sha256sum <"$place/a/root/root/in-second")"
}

second_cluster() {
  local host
  require_three_hosts
  power_on_installed d e f g
  run_on a 'dbfs cluster set main --replicas 3'
  check_files 'one cluster' a b
  follow 'second cluster'
  grep -q 'survives the loss of any one host' "$place/output" || die "systemd-test: f says: $(tail -n 3 "$place/output")"
  # A repeated command changes nothing.
  run_on d "dbfs join $TOKEN --address d --new-cluster second"
  await_healthy 3 6
  expect "clusters with three replicas" "$(on a dbfs status | grep -c '^Cluster .* 3 replicas')" 2
  follow 'inspect clusters'
  require_used "$root/docs/clusters.md"
  for host in main second; do await 120 "a new file is in the cluster $host" write_to_cluster "$host"; done
  check_files 'two clusters' a b
  await 60 "the second cluster has several files" has_files second 5
  expect "the cluster of an earlier file" "$(cluster_of 'one cluster/large')" main
  check_cluster_outage
  check_join_errors
  run_on a 'dbfs cluster mirror second standby'
  run_on g "dbfs join $TOKEN --address g --new-cluster standby"
  await_healthy 3 7
}
