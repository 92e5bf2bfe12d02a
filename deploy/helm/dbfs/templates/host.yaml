# On each host: the mount. A new pod takes it over from the old one through dbfs-keeper, and the pods that use volumes only pause.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: dbfs-host
  namespace: {{ .Release.Namespace }}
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
      {{- include "dbfs.placement" (list . .Values.mount) }}
      initContainers:
        - name: configure
          {{- include "dbfs.image" . | nindent 10 }}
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
              mountPath: {{ .Values.mount.kubeletDirectory }}
            - name: configuration
              mountPath: /configuration
            - name: token
              mountPath: /token
            - name: temporary
              mountPath: /tmp
      containers:
        - name: mount
          {{- include "dbfs.image" . | nindent 10 }}
          args:
            - mount
            - --host-keeper
            - /keeper/socket
            - {{ .Values.mount.kubeletDirectory }}/plugins/csi.dbfs.io/mount
            {{- range $key, $value := .Values.mount.settings }}
            - {{ print "-o" $key "=" (kindIs "string" $value | ternary $value (toJson $value)) | quote }}
            {{- end }}
          {{- if .Values.monitoring.enabled }}
            - -ometrics=0.0.0.0:9400
          ports:
            {{- include "dbfs.metricsPort" . }}
          {{- end }}
          readinessProbe:
            # The record shows that it is this pod's daemon that serves the mount.
            exec:
              command: [sh, -c, "test -e /run/dbfs/*.json && mountpoint -q {{ .Values.mount.kubeletDirectory }}/plugins/csi.dbfs.io/mount"]
            timeoutSeconds: 5
          resources:
            {{- toYaml .Values.mount.resources | nindent 12 }}
          securityContext:
            privileged: true
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: certificates
              mountPath: /etc/dbfs
            - name: kubelet
              mountPath: {{ .Values.mount.kubeletDirectory }}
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
        {{- include "dbfs.tokenVolume" (list . "mount") | nindent 8 }}
        # The certificate stays on the host, because the name of the host is bound to its key.
        - name: certificates
          hostPath:
            path: /var/lib/dbfs-host
            type: DirectoryOrCreate
        - name: kubelet
          hostPath:
            path: {{ .Values.mount.kubeletDirectory }}
            type: Directory
        - name: keeper
          hostPath:
            path: /run/dbfs-keeper
            type: DirectoryOrCreate
        - name: temporary
          emptyDir: {}
