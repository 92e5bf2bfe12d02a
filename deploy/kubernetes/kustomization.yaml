# DBFS in Kubernetes; see docs/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: dbfs
resources:
  - namespace.yaml
  - configuration.yaml
  - supernode.yaml
  - node.yaml
  - s3.yaml
  - keeper.yaml
  - host.yaml
  - driver.yaml
  - controller.yaml
  - storage.yaml
  - network.yaml
images:
  - name: dbfs
    newTag: 0.4.0
