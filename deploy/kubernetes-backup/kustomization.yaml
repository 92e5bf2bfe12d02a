# Runs the content backups of a system in Kubernetes; see docs/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: dbfs
resources:
  - backup.yaml
images:
  - name: dbfs
    newTag: 0.4.0
