# Generated from deploy/helm/dbfs by scripts/packaging/kubernetes-manifests.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: dbfs-controller
  namespace: dbfs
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
    namespace: dbfs
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: dbfs-controller
---
# The controller creates, expands and deletes volumes.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dbfs-controller
  namespace: dbfs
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
      initContainers:
        - name: configure
          image: dbfs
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
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: certificates
              mountPath: /etc/dbfs
            - name: token
              mountPath: /token
            - name: temporary
              mountPath: /tmp
      containers:
        - name: driver
          image: dbfs
          args: [csi, --endpoint=unix:///csi/csi.sock]
          resources:
            limits:
              memory: 768Mi
            requests:
              cpu: 10m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: certificates
              mountPath: /etc/dbfs
            - name: socket
              mountPath: /csi
            - name: temporary
              mountPath: /tmp
        - name: provisioner
          image: registry.k8s.io/sig-storage/csi-provisioner:v5.2.0
          args: [--csi-address=/csi/csi.sock, --timeout=5m]
          securityContext:
            allowPrivilegeEscalation: false
            # The socket belongs to root.
            runAsUser: 0
          volumeMounts:
            - name: socket
              mountPath: /csi
        - name: resizer
          image: registry.k8s.io/sig-storage/csi-resizer:v1.13.1
          args: [--csi-address=/csi/csi.sock, --timeout=5m, --handle-volume-inuse-error=false]
          securityContext:
            allowPrivilegeEscalation: false
            # The socket belongs to root.
            runAsUser: 0
          volumeMounts:
            - name: socket
              mountPath: /csi
      volumes:
        - name: token
          secret:
            secretName: dbfs-mount-token
        - name: certificates
          emptyDir: {}
        - name: socket
          emptyDir: {}
        - name: temporary
          emptyDir: {}
