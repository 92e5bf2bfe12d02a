{{- if .Values.s3.enabled -}}
# Every storage node is an S3 endpoint, and any of them can serve any request.
apiVersion: v1
kind: Service
metadata:
  name: dbfs-s3
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: dbfs-s3
    app.kubernetes.io/part-of: dbfs
{{- include "dbfs.service" .Values.s3 }}
  selector:
    app.kubernetes.io/name: dbfs-node
  ports:
    - name: s3
      port: 7900
{{- if .Values.s3.allowFrom }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dbfs-s3
  namespace: {{ .Release.Namespace }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: dbfs-node
  policyTypes: [Ingress]
  ingress:
    - from:
        {{- toYaml .Values.s3.allowFrom | nindent 8 }}
      ports:
        - port: 7900
{{- end }}
{{- end }}
