# DBFS in Kubernetes with volume snapshots; see docs/kubernetes.md. The cluster needs the snapshot CRDs and the snapshot controller.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../kubernetes
  - permissions.yaml
  - class.yaml
patches:
  - path: sidecar.yaml
