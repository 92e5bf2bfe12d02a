# On each host: the storage driver, which gives directories of the host's mount to containers. It can restart at any time.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: dbfs-driver
  namespace: {{ .Release.Namespace }}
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
      {{- include "dbfs.placement" (list . .Values.mount) }}
      initContainers:
        - name: configure
          {{- include "dbfs.image" . | nindent 10 }}
          command: [mkdir, -p, {{ .Values.mount.kubeletDirectory }}/plugins/csi.dbfs.io]
          volumeMounts:
            - name: kubelet
              mountPath: {{ .Values.mount.kubeletDirectory }}
      containers:
        - name: driver
          {{- include "dbfs.image" . | nindent 10 }}
          args:
            - csi
            - --endpoint=unix://{{ .Values.mount.kubeletDirectory }}/plugins/csi.dbfs.io/csi.sock
            - --mount={{ .Values.mount.kubeletDirectory }}/plugins/csi.dbfs.io/mount
            - --node-id=$(NODE)
            - --kubelet-plugins={{ .Values.mount.kubeletDirectory }}/plugins_registry
          env:
            - name: NODE
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          resources:
            {{- toYaml .Values.driver.resources | nindent 12 }}
          securityContext:
            privileged: true
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: kubelet
              mountPath: {{ .Values.mount.kubeletDirectory }}
              mountPropagation: Bidirectional
            - name: temporary
              mountPath: /tmp
      volumes:
        - name: kubelet
          hostPath:
            path: {{ .Values.mount.kubeletDirectory }}
            type: Directory
        - name: temporary
          emptyDir: {}
