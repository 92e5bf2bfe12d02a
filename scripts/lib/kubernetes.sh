# A Kubernetes cluster on this host: a control plane, and hosts with a kubelet and containerd each. Sourced, not run, by a script that
# contain (contain.sh) has started again; needs packages.sh and containers.sh, with their variables, and network.sh.
# shellcheck shell=bash
#
# Uses these variables:
#   $address   an array: the address of each host by its name, and that of the control plane by the name "control"
#   $place     an empty directory for their disks and logs

# The control plane is the service "kubernetes" itself, so that no proxy is needed.
service_network=10.96.0.0/24 service_address=10.96.0.1
cgroups=dbfs-kubernetes
declare -A runtime=()

# missing_kubernetes: prints what is missing of the programs that no Debian release has.
missing_kubernetes() {
  local program
  for program in etcd coredns kube-apiserver kube-controller-manager kube-scheduler kubelet kubeadm kubectl; do
    command -v "$program" >/dev/null || echo "$program"
  done
}

# fetch_kubernetes DIR: installs these programs from conda-forge.
fetch_kubernetes() {
  micromamba create --quiet --yes --prefix "$1" --override-channels --channel conda-forge \
    kubernetes-{server,node,client}=1.34 etcd coredns
}

# require_kubernetes: puts these programs on the PATH, or exits with the status of a skipped test. Needs cache.sh.
require_kubernetes() {
  local missing
  missing=$(missing_kubernetes | xargs)
  [[ -n $missing ]] || return 0
  command -v micromamba >/dev/null ||
    die "kubernetes-test: skipped; install micromamba to get these from conda-forge, or put them on the PATH: $missing" 77
  cached kubernetes-1.34 fetch_kubernetes
  PATH=$cached/bin:$PATH
}

# start_control_plane: also exports KUBECONFIG, for kubectl in the namespace of "control".
start_control_plane() {
  local pki=$place/pki credentials=$place/credentials
  ip -n control address add "$service_address/32" dev lo
  describe_cluster control >"$place/kubeadm.yaml"
  kubeadm init phase certs all --config "$place/kubeadm.yaml" >"$place/kubeadm.log" 2>&1 || die "$(tail -n 3 "$place/kubeadm.log")"
  local user
  for user in super-admin controller-manager scheduler; do
    kubeadm init phase kubeconfig "$user" --config "$place/kubeadm.yaml" --kubeconfig-dir "$credentials" >>"$place/kubeadm.log" 2>&1
  done
  export KUBECONFIG=$credentials/super-admin.conf

  serve etcd --data-dir "$place/etcd" --listen-peer-urls http://127.0.0.1:2380
  serve kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address "${address[control]}" --secure-port 443 \
    --service-cluster-ip-range "$service_network" --allow-privileged --kubelet-preferred-address-types InternalIP \
    --authorization-mode Node,RBAC --enable-admission-plugins NodeRestriction \
    --client-ca-file "$pki/ca.crt" --tls-cert-file "$pki/apiserver.crt" --tls-private-key-file "$pki/apiserver.key" \
    --kubelet-client-certificate "$pki/apiserver-kubelet-client.crt" --kubelet-client-key "$pki/apiserver-kubelet-client.key" \
    --service-account-key-file "$pki/sa.pub" --service-account-signing-key-file "$pki/sa.key" \
    --service-account-issuer https://kubernetes.default.svc.cluster.local
  await 180 "the API server is ready" kubectl get --raw /readyz
  serve kube-controller-manager --kubeconfig "$credentials/controller-manager.conf" --leader-elect=false \
    --service-account-private-key-file "$pki/sa.key" --root-ca-file "$pki/ca.crt" --use-service-account-credentials
  serve kube-scheduler --kubeconfig "$credentials/scheduler.conf" --leader-elect=false
  cat >"$place/Corefile" <<TEXT
.:53 {
  errors
  kubernetes cluster.local {
    kubeconfig $KUBECONFIG
  }
}
TEXT
  serve coredns -conf "$place/Corefile"
}

# serve PROGRAM ARGUMENT...: starts a part of the control plane.
serve() { ip netns exec control "$@" >"$place/$1.log" 2>&1 & }

kubectl() { ip netns exec control "$(type -P kubectl)" "$@"; }

# describe_cluster HOST: for kubeadm, which makes the certificates.
describe_cluster() {
  cat <<YAML
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: ${address[control]}
  bindPort: 443
nodeRegistration:
  name: $1
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubelet --version | sed 's/.* //')
certificatesDir: $place/pki
encryptionAlgorithm: ECDSA-P256
networking:
  serviceSubnet: $service_network
YAML
}

# pod_network HOST: the addresses of its pods.
pod_network() { echo "10.79.${address[$1]##*.}"; }

# start_host HOST [LIKE]: a host has its own /var, /run, /var/lib/kubelet and network, and the images that another one has.
start_host() {
  local disk=$place/$1 other
  mkdir -p "$disk"/{kubelet,containerd,var,work,cni}
  [[ -z ${2:-} ]] || copy_images "$place/$2/containerd" "$disk/containerd"
  make_cgroup "$cgroups/$1"
  for other in "${!address[@]}"; do
    if [[ $other != "$1" ]]; then ip -n "$other" route add "$(pod_network "$1").0/24" via "${address[$1]}"; fi
  done
  ip -n "$1" route add "$service_address" via "${address[control]}"
  describe_network "$1" >"$disk/cni/network.conflist"
  describe_runtime "$disk" >"$disk/containerd.toml"
  describe_kubelet "$1" >"$disk/kubelet.yaml"
  describe_cluster "$1" >"$disk/kubeadm.yaml"
  kubeadm init phase kubeconfig kubelet --config "$disk/kubeadm.yaml" --kubeconfig-dir "$disk" >>"$place/kubeadm.log" 2>&1
  nsenter --net="/run/netns/$1" unshare --mount --uts --propagation private bash -euc '
    disk=$1
    hostname "$2"
    mount -t overlay overlay -o "lowerdir=/var,upperdir=$disk/var,workdir=$disk/work" /var
    mkdir -p /var/lib/kubelet
    mount --bind "$disk/kubelet" /var/lib/kubelet
    mount -t tmpfs tmpfs /run
    # The kubelet changes what the kernel does when memory is short, and after a panic, unless it finds these values.
    for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
      kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
      file=$disk/${setting%=*}
      mkdir -p "${file%/*}"
      echo "${setting#*=}" >"$file"
      mount --bind "$file" "/proc/sys/${setting%=*}"
    done
    mount --make-rshared /
    exec containerd --config "$disk/containerd.toml"' -- "$disk" "$1" >"$disk/containerd.log" 2>&1 &
  runtime[$1]=$!
  await 60 "containerd runs on $1" on_host "$1" ctr version
}

# copy_images DIR DIR: layers are only read, so that hard links do; databases are not.
copy_images() {
  local part=io.containerd database
  cp -al "$1/$part".{content,metadata,snapshotter}.* "$2/"
  while read -r database; do cp --remove-destination "$1/$database" "$2/$database"; done < <(cd "$1" && find "$part".* -name '*.db' -maxdepth 2)
}

# on_host HOST COMMAND...
on_host() { nsenter --target "${runtime[$1]}" --mount --uts --net "${@:2}"; }

# start_kubelet HOST
start_kubelet() {
  on_host "$1" kubelet --config "$place/$1/kubelet.yaml" --kubeconfig "$place/$1/kubelet.conf" --hostname-override "$1" \
    --node-ip "${address[$1]}" >"$place/$1/kubelet.log" 2>&1 &
}

describe_network() {
  cat <<JSON
{"cniVersion": "0.4.0", "name": "pods", "plugins": [
  {"type": "bridge", "bridge": "pods", "isGateway": true, "hairpinMode": true,
   "ipam": {"type": "host-local", "ranges": [[{"subnet": "$(pod_network "$1").0/24"}]], "routes": [{"dst": "0.0.0.0/0"}], "dataDir": "/run/cni"}}]}
JSON
}

# describe_runtime DISK
describe_runtime() {
  cat <<TOML
version = 2
root = "$1/containerd"
state = "/run/containerd"
[grpc]
  address = "/run/containerd/containerd.sock"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "docker.io/library/pause:dbfs"
  # Not every host allows less.
  restrict_oom_score_adj = true
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "/usr/lib/cni"
    conf_dir = "$1/cni"
TOML
}

# describe_kubelet HOST
describe_kubelet() {
  cat <<YAML
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication:
  anonymous:
    enabled: false
  webhook:
    enabled: false
  x509:
    clientCAFile: $place/pki/ca.crt
authorization:
  mode: AlwaysAllow
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
cgroupDriver: cgroupfs
cgroupRoot: /$cgroups/$1
failCgroupV1: false
failSwapOn: false
clusterDomain: cluster.local
clusterDNS: ["${address[control]}"]
resolvConf: ""
# This machine's disk may be nearly full.
evictionHard:
  nodefs.available: 100Mi
  imagefs.available: 100Mi
  memory.available: 100Mi
imageGCHighThresholdPercent: 100
YAML
}

# cgroup_trees: where the kernel shows cgroups: one directory, or one for each controller.
cgroup_trees() { awk '$3 ~ /^cgroup2?$/ { print $2 }' /proc/self/mounts; }

# make_cgroup PATH
make_cgroup() {
  local tree at file part
  for tree in $(cgroup_trees); do
    at=$tree
    for part in ${1//\// }; do
      mkdir -p "$at/$part"
      # The first version gives a new group no processors.
      for file in cpuset.cpus cpuset.mems; do
        [[ ! -e $tree/cpuset.cpus || ! -e $at/$file ]] || cat "$at/$file" >"$at/$part/$file"
      done
      at=$at/$part
    done
  done
}

# remove_cgroups: when the namespaces of the hosts end, or have ended.
remove_cgroups() {
  local tree group end=$((SECONDS + 30))
  for tree in $(cgroup_trees); do
    while [[ -d $tree/$cgroups ]] && ((SECONDS < end)); do
      while read -r group; do rmdir "$group" 2>/dev/null || true; done < <(find "$tree/$cgroups" -depth -type d)
      [[ ! -d $tree/$cgroups ]] || sleep 0.2
    done
  done
}
