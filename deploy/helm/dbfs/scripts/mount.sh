set -eu
directory='{{ .Values.mount.kubeletDirectory }}/plugins/csi.dbfs.io/mount'
# The previous pod may have left a dead mount, on which mkdir fails. The mount container replaces it.
grep -qF " $directory " /proc/self/mounts || mkdir -p "$directory"
[ -e /etc/dbfs/client.yaml ] || dbfs join - --no-start --name "$NAME" --address "$ADDRESS" < /token/token
