{{- if .Values.setup.enabled -}}
{{- $secrets := list "dbfs-supernode-token" "dbfs-node-token" "dbfs-mount-token" }}
{{- if .Values.backups.enabled }}{{ $secrets = append $secrets "dbfs-backup-token" }}{{ end }}
{{- if .Values.monitoring.enabled }}{{ $secrets = append $secrets "dbfs-metrics" }}{{ end }}
{{- if .Values.encryption.enabled }}{{ $secrets = append $secrets "dbfs-recovery-key" }}{{ end -}}
# The setup container fills these Secrets. They exist beforehand, so that it needs no access to any others.
{{- range $secrets }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ . }}
  namespace: {{ $.Release.Namespace }}
  {{- /* Without its token, a first supernode pod that has lost its volume would create another system. */}}
  {{- if has . (list "dbfs-supernode-token" "dbfs-recovery-key") }}
  annotations:
    helm.sh/resource-policy: keep
  {{- end }}
---
{{- end }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: dbfs-setup
  namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: dbfs-setup
  namespace: {{ .Release.Namespace }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: {{ toJson $secrets }}
    verbs: [get, patch]
  - apiGroups: [apps]
    resources: [daemonsets]
    resourceNames: [dbfs-keeper, dbfs-host]
    verbs: [delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: dbfs-setup
  namespace: {{ .Release.Namespace }}
subjects:
  - kind: ServiceAccount
    name: dbfs-setup
    namespace: {{ .Release.Namespace }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: dbfs-setup
{{- end }}
