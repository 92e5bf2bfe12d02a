{{- if .Values.setup.enabled -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: dbfs-unmount
  namespace: {{ .Release.Namespace }}
  annotations:
    helm.sh/hook: pre-delete
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 2
  # The job must end before the default timeout of Helm.
  activeDeadlineSeconds: 280
  template:
    spec:
      restartPolicy: Never
      serviceAccountName: dbfs-setup
      {{- include "dbfs.placement" (list . .Values.controller) }}
      containers:
        - name: unmount
          {{- include "dbfs.image" . | nindent 10 }}
          command: [bash, /configuration/unmount.sh]
          resources:
            {{- toYaml .Values.setup.resources | nindent 12 }}
          {{- include "dbfs.restricted" . | nindent 10 }}
          volumeMounts:
            - name: configuration
              mountPath: /configuration
      volumes:
        - name: configuration
          configMap:
            name: dbfs
{{- end }}
