# Generated from deploy/helm/dbfs by scripts/packaging/kubernetes-manifests.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dbfs-s3
  namespace: dbfs
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: dbfs-node
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              dbfs.io/s3-client: "true"
      ports:
        - port: 7900
---
# Every storage node is an S3 endpoint, and any of them can serve any request.
apiVersion: v1
kind: Service
metadata:
  name: dbfs-s3
  namespace: dbfs
  labels:
    app.kubernetes.io/name: dbfs-s3
    app.kubernetes.io/part-of: dbfs
spec:
  selector:
    app.kubernetes.io/name: dbfs-node
  ports:
    - name: s3
      port: 7900
