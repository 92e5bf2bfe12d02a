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
    # Start of generated keys, which are replaced at each start.
    # End of generated keys.
  supernode.sh: |
    # The first supernode process creates the system, because there is no token yet. All others join it, and so does the
    # first one if it has lost its volume.
    set -eu
    address="$POD.dbfs-supernode.dbfs.svc"
    encrypt='false'
    setup='false'
    file=/etc/dbfs/supernode.yaml
    
    enroll() {
      if [ "$POD" != dbfs-supernode-0 ] || [ -e /token/token ]; then
        until [ -e /token/token ]; do sleep 2; done
        dbfs join - --no-start "$@" < /token/token
        # For the readiness probe, if no setup container adds this process.
        [ "$setup" = true ] || touch /tmp/new
      elif [ "$encrypt" = true ]; then
        # The recovery key must stay out of the log. The setup container replaces it, and stores the new one.
        dbfs init --no-start --encrypt "$@" > /dev/null
      else
        dbfs init --no-start "$@"
      fi
    }
    
    [ "$encrypt" = false ] || set -- --key-file /key/key
    if [ ! -e $file ] || [ ! -e /etc/dbfs/client.yaml ]; then enroll --name "$POD" --address "$address" "$@"; fi
    sed '/^# Start of generated keys/,/^# End of generated keys/d' $file > $file.new
    # This line is never removed, so that the data can still be unlocked after a rollback.
    if [ "$encrypt" = true ] && ! grep -q '^key_' $file && [ ! -e /etc/dbfs/security/supernode/storage.key ]; then
      echo 'key_file: /key/key' >> $file.new
    fi
    cat /configuration/supernode.yaml >> $file.new
    sync $file.new
    mv $file.new $file
  node.sh: |
    set -eu
    address="$POD.dbfs-node.dbfs.svc"
    
    join() { dbfs join - --no-start --name "$POD" --address "$address" "$@" < /token/token; }
    
    # The first pod creates the cluster, unless it exists because this pod has lost its volume.
    until [ -e /etc/dbfs/client.yaml ]; do
      rm -f /etc/dbfs/disk1.yaml
      touch /etc/dbfs/joined
      ! join --cluster main || break
      if [ "$POD" = dbfs-node-0 ] && [ ! -e /etc/dbfs/client.yaml ]; then
        rm /etc/dbfs/joined
        ! join --new-cluster main || break
      fi
      echo "retrying in 5 s" >&2
      sleep 5
    done
    
    # The file is written at each start, because the pod may be on another host.
    sed "s/POD/$POD/; s/HOST/$HOST/" /configuration/node.yaml > /etc/dbfs/disk1.yaml
    [ "$POD" != dbfs-node-0 ] || [ -e /etc/dbfs/joined ] || echo "members: [$address:7500]" >> /etc/dbfs/disk1.yaml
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
  mount.sh: |
    set -eu
    directory='/var/lib/kubelet/plugins/csi.dbfs.io/mount'
    # The previous pod may have left a dead mount, on which mkdir fails. The mount container replaces it.
    grep -qF " $directory " /proc/self/mounts || mkdir -p "$directory"
    [ -e /etc/dbfs/client.yaml ] || dbfs join - --no-start --name "$NAME" --address "$ADDRESS" < /token/token
