# The first supernode process creates the system, because there is no token yet. All others join it, and so does the
# first one if it has lost its volume.
set -eu
address="$POD.dbfs-supernode.{{ .Release.Namespace }}.svc"
encrypt='{{ .Values.encryption.enabled }}'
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
