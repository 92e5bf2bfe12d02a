# The part helm of scripts/system-tests/kubernetes-test, whose functions and variables it uses. Sourced, not run.
# shellcheck shell=bash disable=SC2154,SC2016

. "$root/scripts/lib/expect.sh"

chart=$root/deploy/helm/dbfs
repository=registry.example.com/dbfs

in_dbfs() { kubectl -n dbfs exec -i dbfs-supernode-0 -c supernode -- dbfs "$@"; }

secret() { kubectl -n dbfs get secret "$1" -o json | jq -r --arg key "$2" '.data[$key] // "" | @base64d'; }

address_of() { kubectl -n dbfs get pod "$1" -o jsonpath='{.status.podIP}'; }

fetch() { ip netns exec control curl --silent --show-error --insecure --noproxy '*' --max-time 30 "$@"; }

prints() { "${@:2}" </dev/null | grep -E -- "$1"; }

render() { helm template dbfs "$chart" --namespace storage "$@"; }

# check_chart: needs no cluster.
check_chart() {
  local all=(--set 'monitoring.enabled=true,monitoring.podMonitor=true,backups.enabled=true,volumeSnapshots.enabled=true'
    --set 'encryption.enabled=true,console.serviceType=NodePort,console.allowFrom[0].ipBlock.cidr=10.0.0.0/8'
    --set-file "monitoring.rules=$root/deploy/prometheus/dbfs.rules.yml")
  "$root/scripts/packaging/kubernetes-manifests" --check
  helm lint --strict --quiet "$chart" "${all[@]}"
  render "${all[@]}" >"$place/rendered"
  expect 'alert: DbfsChunksLost' cat "$place/rendered"
  ! grep -E '\.dbfs\.svc|namespace: dbfs$' "$place/rendered" || die "kubernetes-test: the chart ignores its namespace"
  expect 'raise node.count' render --set replicas=4
  expect 'encrypton' render --set encrypton.enabled=true
  expect 'supernode.count' render --set supernode.count=2
  expect 'choose a class of local disks' render --set node.volume.storageClass=dbfs
  expect 'backups.*(missing|required)' render --set backups.enabled=null
  render --set node.disks=null >/dev/null
  expect 'already in use' render --set 'node.disks[0].name=data,node.disks[0].size=1Ti'
  expect 'sets the key data itself' render --set node.settings.data=/tmp
  "$root/scripts/lib/check-helm-setup" "$place/setup"
  say "the chart matches the manifests, rejects wrong values, and repeats failed setup steps"
}

# make_encryptable_disks: before the hosts start, because they do not see later mounts.
make_encryptable_disks() {
  truncate --size 20G "$place/disks.image"
  mkfs.ext4 -q -b 4096 -O encrypt "$place/disks.image"
  mkdir -p "$disks"
  mount -o loop "$place/disks.image" "$disks"
}

tag_image() {
  local host
  for host in "${hosts[@]}"; do
    on_host "$host" ctr -n k8s.io images tag "docker.io/library/dbfs:$version" "$repository:$1" >/dev/null
  done
}

has_voters() { [[ $(in_dbfs supernode list </dev/null | grep -cE ' (leader|voter) +running') == 3 ]]; }

has_healthy_nodes() { [[ $(in_dbfs node list </dev/null | grep -c ' healthy ') == "$1" ]]; }

run_status() { (follow 'helm status' control); }

install_chart() {
  follow 'helm install' control
  await_pods
  await 120 "three supernode processes vote" has_voters
  await 120 "all disks are healthy" has_healthy_nodes "$1"
  await 120 "all replicas run" run_status
}

check_encryption() {
  follow 'helm recovery key' control
  [[ -z $(secret dbfs-recovery-key key) ]] || die "kubernetes-test: the recovery key is still in its Secret"
  ! (follow 'helm recovery key' control) 2>/dev/null || die "kubernetes-test: the recovery key was saved twice"
  in_dbfs backup create /tmp/backup --keep-snapshot 0 </dev/null >/dev/null
  in_dbfs backup verify /tmp/backup --recovery-key-file - <"$directory/recovery-key" >/dev/null
  ! grep -rlE 'DBFS[12]-[0-9A-Za-z]{4}' "$place"/host-*/var/log/pods || die "kubernetes-test: a log has a token or a recovery key"
  [[ $(find "$disks" -maxdepth 5 -name KEYS | wc -l) == 9 ]] || die "kubernetes-test: not all nine volumes are encrypted"
  say "all volumes are encrypted, and the recovery key opens a backup"
}

check_endpoints() {
  local pod
  secret dbfs-metrics tls.crt >"$place/metrics.crt"
  secret dbfs-metrics tls.key >"$place/metrics.key"
  for pod in dbfs-supernode-1 dbfs-node-1 "$(name_of dbfs-host)"; do
    expect '^dbfs_build_info' fetch --cert "$place/metrics.crt" --key "$place/metrics.key" "https://$(address_of "$pod"):9400/metrics"
  done
  expect AccessDenied fetch "https://$(address_of dbfs-node-1):7900/"
  expect '<title>' fetch "https://$(address_of dbfs-supernode-1):7443/"
  say "metrics, S3 and the console respond"
}

# cut_new_servers: until join_new_servers, other hosts reach the Raft ports only of the pods that are running now.
cut_new_servers() {
  local host pod port
  for host in "${hosts[@]}"; do
    for pod in $(kubectl -n dbfs get pods -l 'app.kubernetes.io/name in (dbfs-supernode, dbfs-node)' -o jsonpath='{..podIP}'); do
      ip -n "$host" rule add priority 100 to "$pod" lookup main
    done
    for port in 7401 7501; do ip -n "$host" rule add priority 200 ipproto tcp dport $port prohibit; done
  done
}

join_new_servers() {
  local host port
  for host in "${hosts[@]}"; do
    for port in 7401 7501; do ip -n "$host" rule delete priority 200 ipproto tcp dport $port prohibit; done
  done
}

# failed_probes POD: how many readiness probes of the present pod with this name have failed. Events would omit some.
failed_probes() {
  local host uid
  read -r host uid <<<"$(kubectl -n dbfs get pod "$1" -o jsonpath='{.spec.nodeName} {.metadata.uid}')"
  kubectl get --raw "/api/v1/nodes/$host/proxy/metrics/probes" |
    awk -v uid="$uid" '/^prober_probe_total.*"Readiness".*"failed"/ && index($0, uid) { count += $NF } END { print count + 0 }'
}

# runs_next SERVER NUMBER: whether this pod has been replaced, or is being replaced.
runs_next() {
  kubectl -n dbfs get pod "dbfs-$1-$2" -o jsonpath='{.metadata.deletionTimestamp} {.spec.containers[0].image}' | grep -qE '^[0-9]|:next$'
}

# serves_next SERVER: the image is checked first, because the earlier pod has the same name and log line until it has terminated.
serves_next() {
  prints ':next$' kubectl -n dbfs get pod "dbfs-$1-2" -o jsonpath='{.spec.containers[0].image}' &&
    prints ': serving$' kubectl -n dbfs logs "dbfs-$1-2" -c "$1"
}

# has_been_probed SERVER COUNT
has_been_probed() { runs_next "$1" 1 || (($(failed_probes "dbfs-$1-2") >= $2)); }

has_ended() { ! kill -0 "$1"; }

# upgrade_with_quorum: the rollout must wait for each new pod until the other servers have reached it.
upgrade_with_quorum() {
  local upgrade server
  cut_new_servers
  follow 'helm upgrade' control &
  upgrade=$!
  for server in supernode node; do
    await 300 "the first new $server pod serves" serves_next $server
    await 120 "its readiness is probed" has_been_probed $server $(($(failed_probes "dbfs-$server-2") + 2))
    ! runs_next $server 1 || die "kubernetes-test: a second $server pod was stopped before the first had rejoined its group"
  done
  say "the rollout waits for pods that have not rejoined their groups"
  join_new_servers
  await 900 "the rollout ends" has_ended "$upgrade"
  wait "$upgrade"
}

upgrade_chart() {
  local token
  tag_image next
  sed -i "s/tag: .*/tag: next/; s/^replicas: .*/replicas: 3/" "$directory/values.yaml"
  cat >>"$directory/values.yaml" <<YAML
console: {enabled: false}
supernode: {settings: {backup_keep: 14}}
mount: {settings: {read_ahead: 48MiB}}
YAML
  token=$(secret dbfs-mount-token token)
  kubectl -n dbfs annotate --overwrite secret dbfs-mount-token "dbfs.io/written=$((EPOCHSECONDS - 31 * 86400))" >/dev/null
  start_writer host-3
  await_writer host-3 "its start"
  upgrade_with_quorum
  await_pods and users
  await_writer host-3 "helm upgrade"
  sed -i '/name: hdd1/{p; s/hdd1/hdd2/}' "$directory/values.yaml"
  follow 'helm disks' control
  await_writer host-3 "the addition of disks"
  stop_writer host-3
  ! kubectl -n dbfs get pods -l 'app.kubernetes.io/name notin (dbfs-keeper, dbfs-backup)' -o jsonpath='{..spec..image}' |
    grep -F "dbfs:$version" || die "kubernetes-test: pods still run the earlier image"
  await 120 "the further disks are healthy" has_healthy_nodes 9
  await 120 "the cluster has three replicas" prints '^Cluster main.* 3 replicas' in_dbfs status
  [[ $(secret dbfs-mount-token token) != "$token" ]] || die "kubernetes-test: an old token was not replaced"
  expect 'backup_keep.*14' in_dbfs config check --show /etc/dbfs/supernode.yaml
  expect 'connect' fetch "https://$(address_of dbfs-supernode-1):7443/"
  check_files "helm upgrade"
}

# lose_first_volumes: the first pods must join the others, and not create another system or cluster.
lose_first_volumes() {
  local pod volume
  kubectl cordon "${hosts[@]}" >/dev/null
  for pod in dbfs-supernode-0 dbfs-node-0; do
    volume=$(kubectl -n dbfs get persistentvolumeclaim "data-$pod" -o jsonpath='{.spec.volumeName}')
    kubectl -n dbfs delete pod $pod >/dev/null
    find "$(kubectl get persistentvolume "$volume" -o jsonpath='{.spec.local.path}')" -mindepth 1 -delete
  done
  follow 'kubernetes lost node' control
  follow 'kubernetes lost supernode' control
  kubectl uncordon "${hosts[@]}" >/dev/null
  await_pods and users
  await 120 "three supernode processes vote" has_voters
  await 120 "all disks are healthy" has_healthy_nodes 9
  [[ -z $(secret dbfs-recovery-key key) ]] || die "kubernetes-test: the recovery key was replaced"
  check_files "volumes of the first pods lost"
}

has_no_pods() { [[ -z $(kubectl -n "$1" get pods -o name) ]]; }

reinstall_chart() {
  local host
  kubectl scale deployment user --replicas 0 >/dev/null
  await 120 "no pod uses a volume" has_no_pods default
  in_mount host-1 'head -c 500000 /dev/urandom >last && sha256sum last >>sums'
  follow 'helm uninstall' control
  await 180 "all pods are gone" has_no_pods dbfs
  for host in "${hosts[@]}"; do
    ! on_host "$host" grep fuse.dbfs /proc/self/mounts || die "kubernetes-test: $host still has a mount"
  done
  install_chart 9
  kubectl scale deployment user --replicas 3 >/dev/null
  await_pods and users
  check_files "helm uninstall and install"
}

test_helm() {
  mkdir "$directory"
  ln -s "$root/deploy" "$directory/"
  tag_image "$version"
  follow 'helm namespace' control
  block 'helm values' >"$directory/values.yaml"
  follow 'helm key' control
  install_chart 6
  check_encryption
  check_endpoints
  use_volumes
  check_files "helm install"
  back_up_volume
  upgrade_chart
  lose_first_volumes
  reinstall_chart
  require_used "$root/docs/helm.md"
}
