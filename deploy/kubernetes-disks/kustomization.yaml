# DBFS in Kubernetes with several disks for each storage pod; see docs/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../kubernetes
patches:
  - path: disks.yaml
    target:
      kind: StatefulSet
      name: dbfs-node
