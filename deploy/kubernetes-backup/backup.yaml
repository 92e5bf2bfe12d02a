# Generated from deploy/helm/dbfs by scripts/packaging/kubernetes-manifests.
# The supernode has the schedule. Each job only runs the backups that are due.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: dbfs-backup
  namespace: dbfs
spec:
  schedule: "*/10 * * * *"
  # The supernode grants each target to one job. Forbid would let the pod of a lost host block all later jobs.
  concurrencyPolicy: Allow
  jobTemplate:
    spec:
      backoffLimit: 0
      template:
        metadata:
          labels:
            app.kubernetes.io/name: dbfs-backup
            app.kubernetes.io/part-of: dbfs
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          terminationGracePeriodSeconds: 60
          initContainers:
            - name: configure
              image: dbfs
              command:
                - sh
                - -ec
                - |
                  [ -e /etc/dbfs/client.yaml ] || exec dbfs join - --no-start --name "backup-$HOST" --address "$ADDRESS" < /token/token
                  dbfs cert renew --if-due
              env:
                - name: HOST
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
                - name: token
                  mountPath: /token
          containers:
            - name: backup
              image: dbfs
              args: [backup, run, --if-due, --timeout=1m]
              resources:
                requests:
                  cpu: 100m
                  memory: 1Gi
              securityContext:
                # It mounts a snapshot with FUSE.
                privileged: true
              volumeMounts:
                - name: certificates
                  mountPath: /etc/dbfs
                - name: cache
                  mountPath: /root/.cache
                - name: run
                  mountPath: /run/dbfs
          volumes:
            - name: token
              secret:
                secretName: dbfs-backup-token
            - name: certificates
              hostPath:
                path: /var/lib/dbfs-backup/etc
                type: DirectoryOrCreate
            - name: cache
              hostPath:
                path: /var/lib/dbfs-backup/cache
                type: DirectoryOrCreate
            - name: run
              emptyDir:
                medium: Memory
