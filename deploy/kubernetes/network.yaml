# Generated from deploy/helm/dbfs by scripts/packaging/kubernetes-manifests.
# Only DBFS pods can connect to the servers. Hosts outside of Kubernetes that mount need a rule of their own.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dbfs
  namespace: dbfs
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/part-of: dbfs
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/part-of: dbfs
      ports:
        - port: 7400
        - port: 7401
        - port: 7500
        - port: 7501
