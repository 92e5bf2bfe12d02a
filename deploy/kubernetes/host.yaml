# Generated from deploy/helm/dbfs by scripts/packaging/kubernetes-manifests.
# On each host: the mount. A new pod takes it over from the old one through dbfs-keeper, and the pods that use volumes only pause.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: dbfs-host
  namespace: dbfs
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-host
  # The old pod is deleted only after the new one has taken the mount over.
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: dbfs-host
        app.kubernetes.io/part-of: dbfs
    spec:
      automountServiceAccountToken: false
      # The daemon must see its predecessor, and must notice that a process of another pod was killed while it waits for DBFS.
      hostPID: true
      priorityClassName: system-node-critical
      terminationGracePeriodSeconds: 60
      tolerations:
        - operator: Exists
      initContainers:
        - name: configure
          image: dbfs
          command: [sh, /configuration/mount.sh]
          env:
            - name: NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
          volumeMounts:
            - name: certificates
              mountPath: /etc/dbfs
            - name: kubelet
              mountPath: /var/lib/kubelet
            - name: configuration
              mountPath: /configuration
            - name: token
              mountPath: /token
            - name: temporary
              mountPath: /tmp
      containers:
        - name: mount
          image: dbfs
          args:
            - mount
            - --host-keeper
            - /keeper/socket
            - /var/lib/kubelet/plugins/csi.dbfs.io/mount
          readinessProbe:
            # The record shows that it is this pod's daemon that serves the mount.
            exec:
              command: [sh, -c, "test -e /run/dbfs/*.json && mountpoint -q /var/lib/kubelet/plugins/csi.dbfs.io/mount"]
            timeoutSeconds: 5
          resources:
            limits:
              memory: 768Mi
            requests:
              cpu: 250m
              memory: 768Mi
          securityContext:
            privileged: true
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: certificates
              mountPath: /etc/dbfs
            - name: kubelet
              mountPath: /var/lib/kubelet
              mountPropagation: Bidirectional
            - name: temporary
              mountPath: /tmp
            - name: temporary
              mountPath: /run
              subPath: run
            - name: keeper
              mountPath: /keeper
      volumes:
        - name: configuration
          configMap:
            name: dbfs
        - name: token
          secret:
            secretName: dbfs-mount-token
        # The certificate stays on the host, because the name of the host is bound to its key.
        - name: certificates
          hostPath:
            path: /var/lib/dbfs-host
            type: DirectoryOrCreate
        - name: kubelet
          hostPath:
            path: /var/lib/kubelet
            type: Directory
        - name: keeper
          hostPath:
            path: /run/dbfs-keeper
            type: DirectoryOrCreate
        - name: temporary
          emptyDir: {}
