# The first supernode process creates the system, because there is no token yet. All others join it, and so does the
# first one if it has lost its volume.
set -eu
address="$POD.dbfs-supernode.{{ .Release.Namespace }}.svc"
encrypt='{{ .Values.encryption.enabled }}'
setup='{{ .Values.setup.enabled }}'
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
