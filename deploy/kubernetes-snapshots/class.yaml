apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata:
  name: dbfs
driver: csi.dbfs.io
deletionPolicy: Delete
