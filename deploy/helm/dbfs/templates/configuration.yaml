{{- include "dbfs.checks" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: dbfs
  namespace: {{ .Release.Namespace }}
data:
  # The file of a storage node, in which node.sh replaces POD and HOST.
  node.yaml: |
    {{- include "dbfs.nodeFile" . | nindent 4 }}
  supernode.yaml: |
    {{- include "dbfs.supernodeFile" . | nindent 4 }}
  {{- $scripts := list "supernode.sh" "node.sh" "mount.sh" }}
  {{- if .Values.setup.enabled }}
  {{- $scripts = concat $scripts (list "api.sh" "setup.sh" "unmount.sh") }}
  {{- end }}
  {{- range $scripts }}
  {{ . }}: |
    {{- include "dbfs.script" (list $ .) | nindent 4 }}
  {{- end }}
