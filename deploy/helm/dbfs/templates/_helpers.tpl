{{- define "dbfs.image" -}}
image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- if ne .Values.image.pullPolicy "IfNotPresent" }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
{{- end }}

{{/* The settings of a pod that select its hosts and fetch its images. Takes the root and the values of a component. */}}
{{- define "dbfs.placement" -}}
{{- range $index, $name := (first .).Values.image.pullSecrets }}
{{- if not $index }}
      imagePullSecrets:
{{- end }}
        - name: {{ $name | quote }}
{{- end }}
{{- with (last .).nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
{{- end }}
{{- with (last .).tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
{{- end }}
{{- end }}

{{- define "dbfs.restricted" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}

{{/* A server is ready when it has caught up with its group, so that a rollout keeps a quorum. */}}
{{- define "dbfs.probes" -}}
env:
  - name: DBFS_STARTING_FILE
    value: /tmp/starting
startupProbe:
  tcpSocket:
    port: api
  periodSeconds: 2
  failureThreshold: 150
readinessProbe:
  exec:
    {{- if or (eq .Values.podManagementPolicy "OrderedReady") (not .Values.setup.enabled) }}
    # After an outage, the first pod must become ready without a quorum, so it waits for at most two minutes.
    # A supernode process that has never caught up does not wait, because the administrator adds it only after it is ready.
    command:
      - sh
      - -c
      - |
        test -e /tmp/starting || rm -f /tmp/new
        test -e /tmp/new || ! find /tmp -maxdepth 1 -name starting -mmin -2 | grep .
    {{- else }}
    command: [test, "!", -e, /tmp/starting]
    {{- end }}
  periodSeconds: 3
  timeoutSeconds: 5
livenessProbe:
  tcpSocket:
    port: api
  periodSeconds: 30
  failureThreshold: 4
{{- end }}

{{/* Takes the name of a claim and the values of its volume. */}}
{{- define "dbfs.claim" -}}
- metadata:
    name: {{ first . | quote }}
  spec:
    accessModes: [ReadWriteOnce]
    {{- with (last .).storageClass }}
    storageClassName: {{ . | quote }}
    {{- end }}
    resources:
      requests:
        storage: {{ (last .).size }}
{{- end }}

{{/* Takes the root and the name of a token. A pod does not start until the setup container has stored the token. */}}
{{- define "dbfs.tokenVolume" -}}
- name: token
  secret:
    secretName: dbfs-{{ last . }}-token
    {{- if (first .).Values.setup.enabled }}
    items:
      - {key: token, path: token}
    {{- end }}
{{- end }}

{{/* The type and the annotations of a Service. Takes the values of an endpoint, and continues the metadata. */}}
{{- define "dbfs.service" -}}
{{- with .serviceAnnotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
{{- end }}
spec:
{{- if ne .serviceType "ClusterIP" }}
  type: {{ .serviceType }}
  # The network policy must see the address of the client.
  externalTrafficPolicy: Local
{{- end }}
{{- end }}

{{- define "dbfs.metricsPort" -}}
{{- if .Values.monitoring.enabled }}
            - name: metrics
              containerPort: 9400
{{- end }}
{{- end }}

{{/* Replaces the pods of a workload when its files change. Takes the text of these files. */}}
{{- define "dbfs.checksum" -}}
annotations:
  dbfs.io/configuration: {{ sha256sum . | trunc 16 | quote }}
{{- end }}

{{/* Takes the root and the name of a script. */}}
{{- define "dbfs.script" -}}
{{ tpl ((first .).Files.Get (print "scripts/" (last .))) (first .) | trim }}
{{- end }}

{{/* Takes the root and the values of a server. */}}
{{- define "dbfs.settings" -}}
{{- if (first .).Values.monitoring.enabled }}
metrics: 0.0.0.0:9400
{{- end }}
{{- range $key, $value := (last .).settings }}
{{ $key }}: {{ toJson $value }}
{{- end }}
{{- end }}

{{- define "dbfs.supernodeFile" -}}
# Start of generated keys, which are replaced at each start.
{{- if not .Values.console.enabled }}
console: "off"
{{- end }}
{{- include "dbfs.settings" (list . .Values.supernode) }}
# End of generated keys.
{{- end }}

{{- define "dbfs.nodeFile" -}}
{{- $domain := print .Release.Namespace ".svc" -}}
role: node
cluster: main
name: POD
host: HOST
address: POD.dbfs-node.{{ $domain }}:7500
listen: 0.0.0.0:7500
supernodes:
{{- range until (int .Values.supernode.count) }}
  - dbfs-supernode-{{ . }}.dbfs-supernode.{{ $domain }}:7400
{{- end }}
data: /var/lib/dbfs/disk1
security: /etc/dbfs/security
{{- if ne (int .Values.replicas) 2 }}
replicas: {{ .Values.replicas }}
{{- end }}
{{- if and (eq (int .Values.replicas) 1) (not (hasKey (.Values.node.settings | default dict) "min_replicas")) }}
min_replicas: 1
{{- end }}
{{- if .Values.s3.enabled }}
s3: 0.0.0.0:7900
s3_names: [dbfs-s3.{{ $domain }}, dbfs-s3.{{ $domain }}.cluster.local{{ range .Values.s3.names }}, {{ quote . }}{{ end }}]
{{- end }}
{{- include "dbfs.settings" (list . .Values.node) }}
{{- end }}
