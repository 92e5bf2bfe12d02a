# The file is written at each start, because the pod may be on another host. The first node creates the cluster.
set -eu
address="$POD.dbfs-node.{{ .Release.Namespace }}.svc"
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
