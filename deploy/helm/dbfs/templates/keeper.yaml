# On each host: the host keeper, which holds the mount and its unflushed changes while the pod of dbfs-host is replaced or restarted.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: dbfs-keeper
  namespace: {{ .Release.Namespace }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-keeper
  # It must not be replaced at the same time as dbfs-host, and works with the daemons of later releases.
  updateStrategy:
    type: OnDelete
  template:
    metadata:
      labels:
        app.kubernetes.io/name: dbfs-keeper
        app.kubernetes.io/part-of: dbfs
    spec:
      automountServiceAccountToken: false
      hostPID: true
      priorityClassName: system-node-critical
      {{- include "dbfs.placement" (list . .Values.mount) }}
      containers:
        - name: keeper
          {{- include "dbfs.image" . | nindent 10 }}
          args: [host-keeper, /keeper/socket]
          resources:
            {{- toYaml .Values.keeper.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: keeper
              mountPath: /keeper
            - name: temporary
              mountPath: /tmp
      volumes:
        - name: keeper
          hostPath:
            path: /run/dbfs-keeper
            type: DirectoryOrCreate
        - name: temporary
          emptyDir: {}
