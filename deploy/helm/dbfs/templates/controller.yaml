# The controller creates, expands and deletes volumes.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dbfs-controller
  namespace: {{ .Release.Namespace }}
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-controller
  template:
    metadata:
      labels:
        app.kubernetes.io/name: dbfs-controller
        app.kubernetes.io/part-of: dbfs
    spec:
      serviceAccountName: dbfs-controller
      securityContext:
        seccompProfile:
          type: RuntimeDefault
      {{- include "dbfs.placement" (list . .Values.controller) }}
      initContainers:
        - name: configure
          {{- include "dbfs.image" . | nindent 10 }}
          # Each pod has a name, and so a certificate, of its own.
          command: [sh, -c, 'dbfs join - --no-start --name "$POD" --address "$ADDRESS" < /token/token']
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
          {{- include "dbfs.restricted" . | nindent 10 }}
          volumeMounts:
            - name: certificates
              mountPath: /etc/dbfs
            - name: token
              mountPath: /token
            - name: temporary
              mountPath: /tmp
      containers:
        - name: driver
          {{- include "dbfs.image" . | nindent 10 }}
          args: [csi, --endpoint=unix:///csi/csi.sock]
          resources:
            {{- toYaml .Values.controller.resources | nindent 12 }}
          {{- include "dbfs.restricted" . | nindent 10 }}
          volumeMounts:
            - name: certificates
              mountPath: /etc/dbfs
            - name: socket
              mountPath: /csi
            - name: temporary
              mountPath: /tmp
        - name: provisioner
          image: {{ .Values.controller.provisionerImage }}
          args: [--csi-address=/csi/csi.sock, --timeout=5m]
          securityContext:
            allowPrivilegeEscalation: false
            # The socket belongs to root.
            runAsUser: 0
          volumeMounts:
            - name: socket
              mountPath: /csi
        - name: resizer
          image: {{ .Values.controller.resizerImage }}
          args: [--csi-address=/csi/csi.sock, --timeout=5m, --handle-volume-inuse-error=false]
          securityContext:
            allowPrivilegeEscalation: false
            # The socket belongs to root.
            runAsUser: 0
          volumeMounts:
            - name: socket
              mountPath: /csi
        {{- if .Values.volumeSnapshots.enabled }}
        - name: snapshotter
          image: {{ .Values.controller.snapshotterImage }}
          args: [--csi-address=/csi/csi.sock, --timeout=5m]
          securityContext:
            allowPrivilegeEscalation: false
            # The socket belongs to root.
            runAsUser: 0
          volumeMounts:
            - name: socket
              mountPath: /csi
        {{- end }}
      volumes:
        {{- include "dbfs.tokenVolume" (list . "mount") | nindent 8 }}
        - name: certificates
          emptyDir: {}
        - name: socket
          emptyDir: {}
        - name: temporary
          emptyDir: {}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: dbfs-controller
  namespace: {{ .Release.Namespace }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: dbfs-controller
rules:
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, update]
  - apiGroups: [""]
    resources: [persistentvolumeclaims/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [events]
    verbs: [list, watch, create, update, patch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses, csinodes]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: dbfs-controller
subjects:
  - kind: ServiceAccount
    name: dbfs-controller
    namespace: {{ .Release.Namespace }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: dbfs-controller
