apiVersion: v1
kind: Service
metadata:
  name: dbfs-supernode
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: dbfs-supernode
    app.kubernetes.io/part-of: dbfs
spec:
  # Names for the pods, which call each other before they are ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: dbfs-supernode
  ports:
    - name: api
      port: 7400
    - name: wire
      port: 7401
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: dbfs-supernode
  namespace: {{ .Release.Namespace }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-supernode
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dbfs-supernode
  namespace: {{ .Release.Namespace }}
spec:
  serviceName: dbfs-supernode
  replicas: {{ .Values.supernode.count }}
  {{- if ne .Values.podManagementPolicy "OrderedReady" }}
  podManagementPolicy: {{ .Values.podManagementPolicy }}
  {{- end }}
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-supernode
  template:
    metadata:
      labels:
        app.kubernetes.io/name: dbfs-supernode
        app.kubernetes.io/part-of: dbfs
      {{- $files := include "dbfs.supernodeFile" . }}
      {{- if .Values.setup.enabled }}
      {{- $files = print $files (include "dbfs.script" (list . "setup.sh")) }}
      {{- end }}
      {{- include "dbfs.checksum" $files | nindent 6 }}
    spec:
      {{- if .Values.setup.enabled }}
      serviceAccountName: dbfs-setup
      {{- end }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: dbfs-supernode
      securityContext:
        seccompProfile:
          type: RuntimeDefault
      {{- include "dbfs.placement" (list . .Values.supernode) }}
      initContainers:
        - name: configure
          {{- include "dbfs.image" . | nindent 10 }}
          command: [sh, /configuration/supernode.sh]
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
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
            {{- if .Values.setup.enabled }}
            - name: key
              mountPath: /key
            {{- end }}
      containers:
        - name: supernode
          {{- include "dbfs.image" . | nindent 10 }}
          args: [supernode, -c, /etc/dbfs/supernode.yaml]
          ports:
            - name: api
              containerPort: 7400
            - name: console
              containerPort: 7443
            - name: wire
              containerPort: 7401
            {{- include "dbfs.metricsPort" . }}
          {{- include "dbfs.probes" . | nindent 10 }}
          resources:
            {{- toYaml .Values.supernode.resources | nindent 12 }}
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
            {{- if .Values.setup.enabled }}
            - name: key
              mountPath: /key
            {{- end }}
        {{- if .Values.setup.enabled }}
        - name: setup
          {{- include "dbfs.image" . | nindent 10 }}
          command: [bash, /configuration/setup.sh]
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          # The file persists, because after an outage the first pod must become ready without a quorum.
          readinessProbe:
            exec:
              command: [test, -e, /etc/dbfs/setup/complete]
            timeoutSeconds: 5
          resources:
            {{- toYaml .Values.setup.resources | nindent 12 }}
          {{- include "dbfs.restricted" . | nindent 10 }}
          volumeMounts:
            - name: data
              mountPath: /etc/dbfs
              subPath: etc
            - name: configuration
              mountPath: /configuration
            - name: token
              mountPath: /token
            - name: account
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
            - name: temporary
              mountPath: /tmp
              subPath: setup
        {{- end }}
      volumes:
        {{- if .Values.setup.enabled }}
        # Only the setup container gets the credentials of the service account.
        - name: account
          projected:
            sources:
              - serviceAccountToken:
                  path: token
              - configMap:
                  name: kube-root-ca.crt
        # An encrypted system needs its key even if encryption.enabled is reset.
        - name: key
          secret:
            secretName: {{ .Values.encryption.keySecret | quote }}
            optional: {{ not .Values.encryption.enabled }}
            items:
              - {key: key, path: key}
        {{- end }}
        - name: configuration
          configMap:
            name: dbfs
        - name: token
          secret:
            secretName: dbfs-supernode-token
            # The first process starts without a token, because it creates them.
            optional: true
        - name: temporary
          emptyDir: {}
  volumeClaimTemplates:
    {{- include "dbfs.claim" (list "data" .Values.supernode.volume) | nindent 4 }}
