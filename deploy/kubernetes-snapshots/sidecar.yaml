# Generated from deploy/helm/dbfs by scripts/packaging/kubernetes-manifests.
# Adds the sidecar that turns VolumeSnapshot objects into calls of the driver.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dbfs-controller
  namespace: dbfs
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-controller
  template:
    spec:
      containers:
        - name: snapshotter
          image: registry.k8s.io/sig-storage/csi-snapshotter:v8.2.0
          args: [--csi-address=/csi/csi.sock, --timeout=5m]
          securityContext:
            allowPrivilegeEscalation: false
            # The socket belongs to root.
            runAsUser: 0
          volumeMounts:
            - name: socket
              mountPath: /csi
