# The volumes of the storage nodes need a storage class of local disks, which DBFS replicates.
apiVersion: v1
kind: Service
metadata:
  name: dbfs-node
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: dbfs-node
    app.kubernetes.io/part-of: dbfs
spec:
  # Names for the pods, which call each other before they are ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: dbfs-node
  ports:
    - name: api
      port: 7500
    - name: wire
      port: 7501
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: dbfs-node
  namespace: {{ .Release.Namespace }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-node
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dbfs-node
  namespace: {{ .Release.Namespace }}
spec:
  serviceName: dbfs-node
  replicas: {{ .Values.node.count }}
  {{- if ne .Values.podManagementPolicy "OrderedReady" }}
  podManagementPolicy: {{ .Values.podManagementPolicy }}
  {{- end }}
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-node
  template:
    metadata:
      labels:
        app.kubernetes.io/name: dbfs-node
        app.kubernetes.io/part-of: dbfs
      {{- include "dbfs.checksum" (include "dbfs.nodeFile" .) | nindent 6 }}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: dbfs-node
      securityContext:
        seccompProfile:
          type: RuntimeDefault
      {{- include "dbfs.placement" (list . .Values.node) }}
      initContainers:
        - name: configure
          {{- include "dbfs.image" . | nindent 10 }}
          command: [sh, /configuration/node.sh]
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: HOST
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
          {{- include "dbfs.restricted" . | nindent 10 }}
          volumeMounts:
            - name: data
              mountPath: /etc/dbfs
              subPath: etc
            - name: data
              mountPath: /var/lib/dbfs
              subPath: data
            - name: configuration
              mountPath: /configuration
            - name: token
              mountPath: /token
            - name: temporary
              mountPath: /tmp
            {{- range .Values.node.disks }}
            - name: {{ .name | quote }}
              mountPath: /disks/{{ .name }}
            {{- end }}
      containers:
        - name: node
          {{- include "dbfs.image" . | nindent 10 }}
          args: [node, -c, /etc/dbfs/disk1.yaml]
          ports:
            - name: api
              containerPort: 7500
            - name: wire
              containerPort: 7501
            - name: s3
              containerPort: 7900
            {{- include "dbfs.metricsPort" . }}
          {{- include "dbfs.probes" . | nindent 10 }}
          resources:
            {{- toYaml .Values.node.resources | nindent 12 }}
          {{- include "dbfs.restricted" . | nindent 10 }}
          volumeMounts:
            - name: data
              mountPath: /etc/dbfs
              subPath: etc
            - name: data
              mountPath: /var/lib/dbfs
              subPath: data
            - name: temporary
              mountPath: /tmp
            {{- range .Values.node.disks }}
            - name: {{ .name | quote }}
              mountPath: /disks/{{ .name }}
            {{- end }}
      volumes:
        - name: configuration
          configMap:
            name: dbfs
        {{- include "dbfs.tokenVolume" (list . "node") | nindent 8 }}
        - name: temporary
          emptyDir: {}
  volumeClaimTemplates:
    {{- include "dbfs.claim" (list "data" .Values.node.volume) | nindent 4 }}
    {{- range .Values.node.disks }}
    {{- include "dbfs.claim" (list .name .) | nindent 4 }}
    {{- end }}
