groups:
  - name: dbfs
    rules:
      - alert: DbfsProcessDown
        expr: up{job="dbfs"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not responding"
          description: "If it was decommissioned, remove it from the targets. Otherwise check its log."

      - alert: DbfsHealthError
        expr: max by (code) (dbfs_health{severity="error"}) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.code }}: {{ $value }} findings"
          description: "Run `dbfs health` for the start time and the remedy."

      - alert: DbfsHealthWarning
        expr: max by (code) (dbfs_health{severity="warning"}) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.code }}: {{ $value }} findings for more than an hour"
          description: "Run `dbfs health` for the remedy. To mute a known problem: `dbfs health mute {{ $labels.code }} --for 7d`."

      - alert: DbfsNodeDead
        expr: sum by (cluster) (dbfs_nodes{health="dead"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} nodes of cluster {{ $labels.cluster }} are dead"
          description: "Their chunks are re-replicated. Find the nodes with `dbfs node list`, and restart or remove them."

      - alert: DbfsNoLeader
        expr: dbfs_raft_leader_known == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} ({{ $labels.role }}) has no leader"
          description: "If all processes of the group report this, quorum is lost. Start the processes that are down."

      - alert: DbfsReplicaHalted
        expr: dbfs_raft_halted > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The Raft replica on {{ $labels.instance }} has halted"
          description: "Its disk is full or has failed; see `dbfs status` and its log."

      - alert: DbfsChunksLost
        expr: max by (cluster) (dbfs_cluster_lost_chunks) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} chunks of cluster {{ $labels.cluster }} have no replica"
          description: "`dbfs status --lost` lists the affected files. Start the nodes that are down, which may hold the replicas."

      - alert: DbfsUnderReplicated
        expr: max by (cluster) (dbfs_cluster_under_replicated_chunks) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} chunks of cluster {{ $labels.cluster }} have been under-replicated for an hour"
          description: "Repair is slow or stuck. Check `dbfs tasks`, free space and the number of hosts."

      - alert: DbfsDamagedCopies
        expr: dbfs_scrub_damaged_chunks > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} damaged replicas on {{ $labels.instance }}{{ with $labels.disk }} ({{ . }}){{ end }} have not been repaired"
          description: "If damage recurs on this node, its disk is failing. Drain the node and replace the disk."

      - alert: DbfsScrubOverdue
        expr: time() - dbfs_scrub_last_begin_timestamp_seconds > 45 * 86400
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }}{{ with $labels.disk }} ({{ . }}){{ end }} has not completed a scrub for {{ $value | humanizeDuration }}"
          description: "Raise `background_bandwidth`, or see why the host is always busy."

      - alert: DbfsNearlyFull
        expr: |
          max by (cluster) (dbfs_cluster_free_bytes)
            / (max by (cluster) (dbfs_cluster_free_bytes) + max by (cluster) (dbfs_cluster_referenced_bytes)) < 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Cluster {{ $labels.cluster }} has {{ $value | humanizePercentage }} of its space left"
          description: "Add a disk or a node."

      - alert: DbfsSlowDisk
        expr: |
          histogram_quantile(0.9, sum by (instance, role, le) (rate(dbfs_raft_log_write_seconds_bucket[10m]))) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The p90 Raft log write latency of {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          description: "This delays every change. Look for other load on its disk, or replace the disk."

      - alert: DbfsMirrorLags
        expr: max by (cluster) (dbfs_mirror_lag_seconds) > 600
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Mirror {{ $labels.cluster }} is {{ $value | humanizeDuration }} behind"
          description: "`dbfs cluster list` shows the backlog and any error."

      - alert: DbfsMountErrors
        expr: sum by (instance) (rate(dbfs_mount_operation_errors_total{error=~"EIO|ETIMEDOUT|ENOTCONN"}[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Applications are getting errors from the mount {{ $labels.instance }}"
          description: "Its log lists the failed operations and their causes."

      - alert: DbfsSlowOperations
        expr: |
          histogram_quantile(0.99, sum by (instance, le) (rate(
            dbfs_mount_operation_seconds_bucket{operation!~"setlkw|init"}[10m]))) > 2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The p99 operation latency of the mount {{ $labels.instance }} is {{ $value | humanizeDuration }}"
          description: "Compare the latencies of RPCs, Raft log writes and chunk syncs on the dashboard."

      - alert: DbfsSearchLags
        expr: dbfs_search_lag_seconds > 600
        for: 5m
        labels: {severity: info}
        annotations:
          summary: "The search index of {{ $labels.instance }} is {{ $value | humanizeDuration }} behind"
          description: "Searches served by this process miss recent files. Check its log."

      - alert: DbfsDescriptorsNearlyOut
        expr: process_open_fds{job="dbfs"} / process_max_fds{job="dbfs"} > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptors"
          description: "Raise `LimitNOFILE` of its unit."

      - alert: DbfsMemoryNearlyOut
        expr: |
          jvm_memory_pool_collection_used_bytes{job="dbfs", pool="Tenured Gen"}
            / jvm_memory_pool_max_bytes{job="dbfs", pool="Tenured Gen"} > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap after garbage collection"
          description: "Raise the limit with `DBFS_JAVA_OPTS=-Xmx...` in its unit."

      - alert: DbfsContentBackupOverdue
        expr: >-
          time() - max by (target) (dbfs_content_backup_last_success_timestamp_seconds)
            > 2 * max by (target) (dbfs_content_backup_interval_seconds > 0)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The backup target {{ $labels.target }} has no complete content backup from its last two intervals"
          description: "`dbfs backup target list` shows the last good backup and the last error."

      - alert: DbfsVersionsDiffer
        expr: count(count by (version) (dbfs_build_info)) > 1
        for: 1d
        labels: {severity: info}
        annotations:
          summary: "{{ $value }} different releases have been running for a day"
          description: "Complete the upgrade. `dbfs upgrade status` lists the processes that run the previous release."
