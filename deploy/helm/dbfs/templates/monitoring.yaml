{{- if and .Values.monitoring.enabled .Values.monitoring.allowFrom -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dbfs-metrics
  namespace: {{ .Release.Namespace }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/part-of: dbfs
  policyTypes: [Ingress]
  ingress:
    - from:
        {{- toYaml .Values.monitoring.allowFrom | nindent 8 }}
      ports:
        - port: 9400
{{- end }}
{{- if .Values.monitoring.podMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: dbfs
  namespace: {{ .Release.Namespace }}
  labels:
    {{- toYaml .Values.monitoring.labels | nindent 4 }}
spec:
  # The alert rules expect the job name dbfs, which is the value of this label.
  jobLabel: app.kubernetes.io/part-of
  selector:
    matchLabels:
      app.kubernetes.io/part-of: dbfs
  podMetricsEndpoints:
    - port: metrics
      scheme: https
      tlsConfig:
        cert:
          secret: {name: dbfs-metrics, key: tls.crt}
        keySecret: {name: dbfs-metrics, key: tls.key}
        # DBFS certificates identify the process, not its address.
        insecureSkipVerify: true
{{- end }}
{{- if .Values.monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: dbfs
  namespace: {{ .Release.Namespace }}
  labels:
    {{- toYaml .Values.monitoring.labels | nindent 4 }}
spec:
  {{- .Values.monitoring.rules | trim | nindent 2 }}
{{- end }}
