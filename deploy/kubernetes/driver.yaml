# Generated from deploy/helm/dbfs by scripts/packaging/kubernetes-manifests.
# On each host: the storage driver, which gives directories of the host's mount to containers. It can restart at any time.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: dbfs-driver
  namespace: dbfs
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-driver
  template:
    metadata:
      labels:
        app.kubernetes.io/name: dbfs-driver
        app.kubernetes.io/part-of: dbfs
    spec:
      automountServiceAccountToken: false
      # The driver must see the daemon of the mount to notice that it was killed.
      hostPID: true
      priorityClassName: system-node-critical
      tolerations:
        - operator: Exists
      initContainers:
        - name: configure
          image: dbfs
          command: [mkdir, -p, /var/lib/kubelet/plugins/csi.dbfs.io]
          volumeMounts:
            - name: kubelet
              mountPath: /var/lib/kubelet
      containers:
        - name: driver
          image: dbfs
          args:
            - csi
            - --endpoint=unix:///var/lib/kubelet/plugins/csi.dbfs.io/csi.sock
            - --mount=/var/lib/kubelet/plugins/csi.dbfs.io/mount
            - --node-id=$(NODE)
            - --kubelet-plugins=/var/lib/kubelet/plugins_registry
          env:
            - name: NODE
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 10m
              memory: 256Mi
          securityContext:
            privileged: true
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: kubelet
              mountPath: /var/lib/kubelet
              mountPropagation: Bidirectional
            - name: temporary
              mountPath: /tmp
      volumes:
        - name: kubelet
          hostPath:
            path: /var/lib/kubelet
            type: Directory
        - name: temporary
          emptyDir: {}
