apiVersion: v1
kind: ConfigMap
metadata:
  name: dbfs
  namespace: dbfs
data:
  # A storage node's file; POD and HOST are replaced.
  node.yaml: |
    role: node
    cluster: main
    name: POD
    host: HOST
    address: POD.dbfs-node.dbfs.svc:7500
    listen: 0.0.0.0:7500
    supernodes:
      - dbfs-supernode-0.dbfs-supernode.dbfs.svc:7400
      - dbfs-supernode-1.dbfs-supernode.dbfs.svc:7400
      - dbfs-supernode-2.dbfs-supernode.dbfs.svc:7400
    data: /var/lib/dbfs/disk1
    security: /etc/dbfs/security
    s3: 0.0.0.0:7900
    s3_names: [dbfs-s3.dbfs.svc, dbfs-s3.dbfs.svc.cluster.local]
  # The first supernode process begins the system, with its certificate authority: then there is no token yet. All others join it, and so
  # does the first one if it has lost its volume. Each of them has to be added once.
  supernode.sh: |
    set -eu
    [ ! -e /etc/dbfs/supernode.yaml ] || exit 0
    address=$POD.dbfs-supernode.dbfs.svc
    case $POD in
      *-0) [ -e /token/token ] || exec dbfs init --no-start --name "$POD" --address "$address" ;;
    esac
    until [ -e /token/token ]; do sleep 2; done
    dbfs join - --no-start --name "$POD" --address "$address" < /token/token
  # A pod that starts on another host says so. The first node begins the cluster.
  node.sh: |
    set -eu
    sed "s/POD/$POD/; s/HOST/$HOST/" /configuration/node.yaml > /etc/dbfs/disk1.yaml
    case $POD in *-0) echo "members: [$POD.dbfs-node.dbfs.svc:7500]" >> /etc/dbfs/disk1.yaml ;; esac
    # Each volume below /disks is a further disk. Kubernetes starts the pod only when all of them are mounted.
    [ ! -d /disks ] || echo disks: >> /etc/dbfs/disk1.yaml
    for volume in /disks/*; do
      [ -d "$volume" ] || continue
      name=${volume##*/}
      case $name in hdd*) class=hdd: ;; ssd*) class=ssd: ;; *) class= ;; esac
      echo "  - $POD-$name=$class$volume/dbfs" >> /etc/dbfs/disk1.yaml
      for directory in /var/lib/dbfs/disk1 "$volume/dbfs"; do
        mkdir -p -m 700 "$directory" && touch "$directory/LOCK" || echo "$directory stays out of service" >&2
      done
    done
    [ -e /etc/dbfs/client.yaml ] || dbfs join - --no-start --name "$POD" --address "$POD.dbfs-node.dbfs.svc" < /token/token
  # What mounts.
  mount.sh: |
    set -eu
    directory=/var/lib/kubelet/plugins/csi.dbfs.io/mount
    # The previous pod may have left a dead mount, on which mkdir fails. The mount container replaces it.
    grep -qF " $directory " /proc/self/mounts || mkdir -p "$directory"
    [ -e /etc/dbfs/client.yaml ] || dbfs join - --no-start --name "$NAME" --address "$ADDRESS" < /token/token
