# Generated from deploy/helm/dbfs by scripts/packaging/kubernetes-manifests.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: dbfs-node
  namespace: dbfs
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-node
---
# The volumes of the storage nodes need a storage class of local disks, which DBFS replicates.
apiVersion: v1
kind: Service
metadata:
  name: dbfs-node
  namespace: dbfs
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
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dbfs-node
  namespace: dbfs
spec:
  serviceName: dbfs-node
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: dbfs-node
  template:
    metadata:
      labels:
        app.kubernetes.io/name: dbfs-node
        app.kubernetes.io/part-of: dbfs
      annotations:
        dbfs.io/configuration: "e87901503e266a0c"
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
      initContainers:
        - name: configure
          image: dbfs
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
        - name: node
          image: dbfs
          args: [node, -c, /etc/dbfs/disk1.yaml]
          ports:
            - name: api
              containerPort: 7500
            - name: wire
              containerPort: 7501
            - name: s3
              containerPort: 7900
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
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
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
            secretName: dbfs-node-token
        - name: temporary
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: "data"
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 100Gi
