# Generated from deploy/helm/dbfs by scripts/packaging/kubernetes-manifests.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: dbfs-supernode
  namespace: dbfs
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-supernode
---
apiVersion: v1
kind: Service
metadata:
  name: dbfs-supernode
  namespace: dbfs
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
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dbfs-supernode
  namespace: dbfs
spec:
  serviceName: dbfs-supernode
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-supernode
  template:
    metadata:
      labels:
        app.kubernetes.io/name: dbfs-supernode
        app.kubernetes.io/part-of: dbfs
      annotations:
        dbfs.io/configuration: "67586b21ffc4df02"
    spec:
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
      initContainers:
        - name: configure
          image: dbfs
          command: [sh, /configuration/supernode.sh]
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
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
      containers:
        - name: supernode
          image: dbfs
          args: [supernode, -c, /etc/dbfs/supernode.yaml]
          ports:
            - name: api
              containerPort: 7400
            - name: console
              containerPort: 7443
            - name: wire
              containerPort: 7401
          env:
            - name: DBFS_STARTING_FILE
              value: /tmp/starting
          startupProbe:
            tcpSocket:
              port: api
            periodSeconds: 2
            failureThreshold: 150
          readinessProbe:
            exec:
              # After an outage, the first pod must become ready without a quorum, so it waits for at most two minutes.
              # A supernode process that has never caught up does not wait, because the administrator adds it only after it is ready.
              command:
                - sh
                - -c
                - |
                  test -e /tmp/starting || rm -f /tmp/new
                  test -e /tmp/new || ! find /tmp -maxdepth 1 -name starting -mmin -2 | grep .
            periodSeconds: 3
            timeoutSeconds: 5
          livenessProbe:
            tcpSocket:
              port: api
            periodSeconds: 30
            failureThreshold: 4
          resources:
            limits:
              memory: 768Mi
            requests:
              cpu: 250m
              memory: 768Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /etc/dbfs
              subPath: etc
            - name: data
              mountPath: /var/lib/dbfs
              subPath: data
            - name: temporary
              mountPath: /tmp
      volumes:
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
    - metadata:
        name: "data"
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 20Gi
