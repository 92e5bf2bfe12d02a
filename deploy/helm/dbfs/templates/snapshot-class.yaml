{{- if .Values.volumeSnapshots.enabled -}}
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata:
  name: {{ .Values.storageClass.name }}
driver: csi.dbfs.io
deletionPolicy: Delete
{{- end }}
