{{- if and .Values.console.enabled .Values.console.serviceType -}}
apiVersion: v1
kind: Service
metadata:
  name: dbfs-console
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: dbfs-console
    app.kubernetes.io/part-of: dbfs
{{- include "dbfs.service" .Values.console }}
  # A session is known only to the process that created it.
  sessionAffinity: ClientIP
  selector:
    app.kubernetes.io/name: dbfs-supernode
  ports:
    - name: console
      port: 7443
{{- end }}
{{- if and .Values.console.enabled .Values.console.allowFrom }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dbfs-console
  namespace: {{ .Release.Namespace }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: dbfs-supernode
  policyTypes: [Ingress]
  ingress:
    - from:
        {{- toYaml .Values.console.allowFrom | nindent 8 }}
      ports:
        - port: 7443
{{- end }}
