apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: csi.dbfs.io
spec:
  attachRequired: false
  podInfoOnMount: false
  volumeLifecycleModes: [Persistent]
  # The driver applies fsGroup itself (VOLUME_MOUNT_GROUP). The kubelet would change every file again at each republication.
  fsGroupPolicy: File
  # Mounts are renewed in running containers when the host's mount has been.
  requiresRepublish: true
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: {{ .Values.storageClass.name }}
provisioner: csi.dbfs.io
reclaimPolicy: {{ .Values.storageClass.reclaimPolicy }}
volumeBindingMode: Immediate
allowVolumeExpansion: true
