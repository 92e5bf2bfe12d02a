# Removes the mounts while the servers still run, so that they can flush. A mount unmounts only if its keeper is gone.
set -euo pipefail
# shellcheck source=deploy/helm/dbfs/scripts/api.sh
. /configuration/api.sh

for name in dbfs-keeper dbfs-host; do
  echo "deleting the DaemonSet $name"
  while true; do
    status=$(call_api DELETE "/apis/apps/v1/namespaces/$namespace/daemonsets/$name?propagationPolicy=Foreground" \
      --output /dev/null --write-out '%{http_code}')
    case $status in
      404) break ;;
      200 | 202) sleep 1 ;;
      *)
        echo "the Kubernetes API returned status $status" >&2
        exit 1
        ;;
    esac
  done
done
