# Generated from deploy/helm/dbfs by scripts/packaging/kubernetes-manifests.
apiVersion: v1
kind: ConfigMap
metadata:
  name: dbfs
  namespace: dbfs
data:
  # The file of a storage node, in which node.sh replaces POD and HOST.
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
  supernode.yaml: |
    # Begin of generated keys, which are replaced at each start.
    # End of generated keys.
  supernode.sh: |
    # The first supernode process creates the system, because there is no token yet. All others join it, and so does the
    # first one if it has lost its volume.
    set -eu
    address="$POD.dbfs-supernode.dbfs.svc"
    encrypt='false'
    file=/etc/dbfs/supernode.yaml
    
    enroll() {
      if [ "$POD" != dbfs-supernode-0 ] || [ -e /token/token ]; then
        until [ -e /token/token ]; do sleep 2; done
        dbfs join - --no-start "$@" < /token/token
      elif [ "$encrypt" = true ]; then
        # The recovery key must stay out of the log. The setup container replaces it, and stores the new one.
        dbfs init --no-start --encrypt "$@" > /dev/null
      else
        dbfs init --no-start "$@"
      fi
    }
    
    [ "$encrypt" = false ] || set -- --key-file /key/key
    [ -e $file ] || enroll --name "$POD" --address "$address" "$@"
    sed '/^# Begin of generated keys/,/^# End of generated keys/d; \|^key_file: /key/key$|d' $file |
      cat - /configuration/supernode.yaml > $file.new
    sync $file.new
    mv $file.new $file
  node.sh: |
    # The file is written at each start, because the pod may be on another host. The first node creates the cluster.
    set -eu
    address="$POD.dbfs-node.dbfs.svc"
    sed "s/POD/$POD/; s/HOST/$HOST/" /configuration/node.yaml > /etc/dbfs/disk1.yaml
    case $POD in *-0) echo "members: [$address:7500]" >> /etc/dbfs/disk1.yaml ;; esac
    # Each volume below /disks is a further disk. Kubernetes starts the pod only when all of them are mounted.
    [ ! -d /disks ] || echo disks: >> /etc/dbfs/disk1.yaml
    for volume in /disks/*; do
      [ -d "$volume" ] || continue
      name=${volume##*/}
      case $name in hdd*) class=hdd: ;; ssd*) class=ssd: ;; *) class= ;; esac
      echo "  - $POD-$name=$class$volume/dbfs" >> /etc/dbfs/disk1.yaml
      for directory in /var/lib/dbfs/disk1 "$volume/dbfs"; do
        (umask 077 && mkdir -p "$directory") && touch "$directory/LOCK" || echo "$directory stays out of service" >&2
      done
    done
    [ -e /etc/dbfs/client.yaml ] || dbfs join - --no-start --name "$POD" --address "$address" < /token/token
  mount.sh: |
    set -eu
    directory='/var/lib/kubelet/plugins/csi.dbfs.io/mount'
    # The previous pod may have left a dead mount, on which mkdir fails. The mount container replaces it.
    grep -qF " $directory " /proc/self/mounts || mkdir -p "$directory"
    [ -e /etc/dbfs/client.yaml ] || dbfs join - --no-start --name "$NAME" --address "$ADDRESS" < /token/token
