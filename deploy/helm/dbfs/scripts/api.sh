# Calls the Kubernetes API with the pod's service account. Sourced, not run.
account=/var/run/secrets/kubernetes.io/serviceaccount
namespace='{{ .Release.Namespace }}'

# call_api METHOD PATH [CURL_OPTION...]. The token is not an argument, because other processes could read that.
call_api() {
  local method=$1 path=$2 host=$KUBERNETES_SERVICE_HOST
  shift 2
  [[ $host != *:* ]] || host="[$host]"
  curl --silent --show-error --max-time 30 --noproxy '*' --cacert $account/ca.crt --request "$method" \
    --header @<(echo "Authorization: Bearer $(<$account/token)") "$@" "https://$host:$KUBERNETES_SERVICE_PORT$path"
}

read_secret() { call_api GET "/api/v1/namespaces/$namespace/secrets/$1" --fail; }

# text_field NAME JSON: prints the value of a field that needs no escapes, or nothing.
text_field() { sed -n "s|.*\"$1\": *\"\([^\"]*\)\".*|\1|p" <<<"$2"; }

# write_secret NAME KEY VALUE [KEY VALUE]...: also records the time, in the annotation dbfs.io/written.
write_secret() {
  local name=$1 data=''
  shift
  while (($#)); do
    data+="${data:+,}\"$1\":\"$(printf %s "$2" | base64 --wrap=0)\""
    shift 2
  done
  printf '{"metadata":{"annotations":{"dbfs.io/written":"%s"}},"data":{%s}}' "$EPOCHSECONDS" "$data" |
    call_api PATCH "/api/v1/namespaces/$namespace/secrets/$name" --fail --output /dev/null \
      --header 'Content-Type: application/merge-patch+json' --data-binary @-
}
