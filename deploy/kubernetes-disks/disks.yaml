# Each disk needs a claim, and a mount in both containers. Add storageClassName to select the volumes of hard disks.
- op: add
  path: /spec/volumeClaimTemplates/-
  value:
    metadata:
      name: hdd1
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1000Gi
- op: add
  path: /spec/template/spec/initContainers/0/volumeMounts/-
  value: {name: hdd1, mountPath: /disks/hdd1}
- op: add
  path: /spec/template/spec/containers/0/volumeMounts/-
  value: {name: hdd1, mountPath: /disks/hdd1}
- op: add
  path: /spec/volumeClaimTemplates/-
  value:
    metadata:
      name: hdd2
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1000Gi
- op: add
  path: /spec/template/spec/initContainers/0/volumeMounts/-
  value: {name: hdd2, mountPath: /disks/hdd2}
- op: add
  path: /spec/template/spec/containers/0/volumeMounts/-
  value: {name: hdd2, mountPath: /disks/hdd2}
