# On each host: the mount, and the storage driver that gives its directories to containers. They are containers of their own, so that the
# driver can be restarted without the mount.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: dbfs-host
  namespace: dbfs
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-host
  # Containers lose their volumes with the mount: drain a host before its pod is deleted, which renews it.
  updateStrategy:
    type: OnDelete
  template:
    metadata:
      labels:
        app.kubernetes.io/name: dbfs-host
        app.kubernetes.io/part-of: dbfs
    spec:
      automountServiceAccountToken: false
      # The daemon must see the processes of other pods to notice that one of them was killed while it waits for DBFS.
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
          args: [mount, --keeper, /var/lib/kubelet/plugins/csi.dbfs.io/mount]
          readinessProbe:
            exec:
              command: [mountpoint, -q, /var/lib/kubelet/plugins/csi.dbfs.io/mount]
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 250m
              memory: 768Mi
            limits:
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
            requests:
              cpu: 10m
              memory: 256Mi
            limits:
              memory: 512Mi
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
        - name: configuration
          configMap:
            name: dbfs
        - name: token
          secret:
            secretName: dbfs-mount-token
        # Of the host: its name belongs to its first certificate.
        - name: certificates
          hostPath:
            path: /var/lib/dbfs-host
            type: DirectoryOrCreate
        - name: kubelet
          hostPath:
            path: /var/lib/kubelet
            type: Directory
        - name: temporary
          emptyDir: {}
