{{/* Rejects the combinations of values that values.schema.json cannot describe. */}}
{{- define "dbfs.checks" -}}
{{- if gt (int .Values.replicas) (int .Values.node.count) }}
{{- fail (printf "replicas: %v replicas need as many storage pods; raise node.count or lower replicas" .Values.replicas) }}
{{- end }}
{{- range $feature := list "encryption" "monitoring" }}
{{- if and (get $.Values $feature).enabled (not $.Values.setup.enabled) }}
{{- fail (printf "%s.enabled requires setup.enabled" $feature) }}
{{- end }}
{{- end }}
{{- if and (or .Values.monitoring.podMonitor .Values.monitoring.rules) (not .Values.monitoring.enabled) }}
{{- fail "monitoring.podMonitor and monitoring.rules require monitoring.enabled" }}
{{- end }}
{{- $names := list "data" "configuration" "token" "temporary" }}
{{- range .Values.node.disks }}
{{- if has .name $names }}
{{- fail (printf "node.disks: the name %s is already in use; choose another one" .name) }}
{{- end }}
{{- $names = append $names .name }}
{{- end }}
{{- range concat (list .Values.supernode.volume .Values.node.volume) (.Values.node.disks | default list) }}
{{- if eq (.storageClass | default "") $.Values.storageClass.name }}
{{- fail (printf "the servers cannot store their data in their own storage class %s; choose a class of local disks" .storageClass) }}
{{- end }}
{{- end }}
{{- $generated := list "role" "cluster" "name" "host" "address" "listen" "members" "join" "supernodes" "data" "disks" "security" "replicas" "s3" "s3_names" "console" "metrics" "key_file" "mount_point" }}
{{- range $component := list "supernode" "node" "mount" }}
{{- range $key, $_ := (get $.Values $component).settings }}
{{- if has $key $generated }}
{{- fail (printf "%s.settings: the chart sets the key %s itself; remove it, and see values.yaml" $component $key) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
