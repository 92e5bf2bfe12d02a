# See docs/helm.md. The supernode is the metadata service, and storage nodes store the contents of files.

image:
  repository: dbfs
  # The default is the appVersion of the chart.
  tag: ""
  pullPolicy: IfNotPresent
  # Names of Secrets with the credentials of the registry.
  pullSecrets: []

# The number of replicas of all data. An upgrade can raise it. To lower it, also run `dbfs cluster set`.
replicas: 2

supernode:
  # The number of processes: 1, 3 or 5.
  count: 3
  nodeSelector: {}
  tolerations: []
  # A volume on a local disk. Without a storage class, it gets the default one.
  volume: {size: 20Gi, storageClass: ""}
  resources:
    requests: {cpu: 250m, memory: 768Mi}
    limits: {memory: 768Mi}
  # Further keys of docs/configuration.md, such as {backup_keep: 14}.
  settings: {}

node:
  # The number of storage pods. Use one for each host, and add further disks to it.
  count: 3
  nodeSelector: {}
  tolerations: []
  volume: {size: 100Gi, storageClass: ""}
  # Further disks of each pod. A name that starts with hdd or ssd sets the disk's class. For example:
  #   - {name: hdd1, size: 1000Gi, storageClass: local-hdd}
  disks: []
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}
  settings: {}

# With OrderedReady, a server on a failed host would keep the pods after it from being replaced. It cannot be changed later.
podManagementPolicy: Parallel

# The mount, its keeper and the CSI driver run on each host whose pods can use volumes.
mount:
  nodeSelector: {}
  tolerations:
    - operator: Exists
  kubeletDirectory: /var/lib/kubelet
  resources:
    requests: {cpu: 250m, memory: 768Mi}
    limits: {memory: 768Mi}
  settings: {}

keeper:
  resources:
    requests: {cpu: 10m, memory: 128Mi}
    limits: {memory: 256Mi}

driver:
  resources:
    requests: {cpu: 10m, memory: 256Mi}
    limits: {memory: 512Mi}

controller:
  nodeSelector: {}
  tolerations: []
  resources:
    requests: {cpu: 10m, memory: 256Mi}
    limits: {memory: 768Mi}
  provisionerImage: registry.k8s.io/sig-storage/csi-provisioner:v5.2.0
  resizerImage: registry.k8s.io/sig-storage/csi-resizer:v1.13.1
  snapshotterImage: registry.k8s.io/sig-storage/csi-snapshotter:v8.2.0

storageClass:
  name: dbfs
  reclaimPolicy: Delete

# Requires the CRDs and the controller of the Kubernetes project external-snapshotter.
volumeSnapshots:
  enabled: false

encryption:
  enabled: false
  # An existing Secret whose entry `key` unlocks the data of the supernode processes.
  keySecret: dbfs-key

# Each `allowFrom` is a list of NetworkPolicy peers. If it is empty, the policy admits no client.
s3:
  enabled: true
  # Further host names and addresses for the certificate.
  names: []
  # Clients outside of Kubernetes also need an ipBlock in allowFrom.
  serviceType: ClusterIP
  serviceAnnotations: {}
  allowFrom:
    - namespaceSelector:
        matchLabels:
          dbfs.io/s3-client: "true"

console:
  enabled: true
  # The type of the Service dbfs-console. Without one, use `kubectl port-forward`.
  serviceType: ""
  serviceAnnotations: {}
  allowFrom: []

monitoring:
  # Serves metrics on port 9400, and keeps a client certificate for Prometheus in the Secret dbfs-metrics.
  enabled: false
  allowFrom:
    - namespaceSelector:
        matchLabels:
          dbfs.io/monitoring: "true"
  # The following values are for the Prometheus Operator.
  podMonitor: false
  # Alert rules: --set-file monitoring.rules=deploy/prometheus/dbfs.rules.yml
  rules: ""
  # The labels by which Prometheus selects the PodMonitor and the PrometheusRule.
  labels: {}

backups:
  # Runs the content backups that are due. Its hosts keep an administrator's certificate.
  enabled: false
  nodeSelector: {}
  tolerations: []
  resources:
    requests: {cpu: 100m, memory: 1Gi}
  # These mount the directory of a backup target.
  volumes: []
  volumeMounts: []

# A container in each supernode pod forms the supernode and renews the join tokens, and a job unmounts before an
# uninstallation. Without them, follow the manual steps of docs/kubernetes.md.
setup:
  enabled: true
  resources:
    requests: {cpu: 10m, memory: 32Mi}
    limits: {memory: 512Mi}
