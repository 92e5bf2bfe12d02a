set -eu
address="$POD.dbfs-node.{{ .Release.Namespace }}.svc"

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
