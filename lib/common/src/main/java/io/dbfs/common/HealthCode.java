package io.dbfs.common;

import io.dbfs.common.text.Quoting;
import io.dbfs.proto.Severity;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kinds of findings that the health checks report. The names are an interface for programs: they may be added, but
 * not changed.
 */
public enum HealthCode {
    CHUNKS_LOST(
            Severity.SEVERITY_ERROR,
            Duration.ZERO,
            "chunks have no readable replica",
            "restart any dead nodes; list the affected files with: dbfs status --lost"),
    CHUNKS_UNDER_REPLICATED(
            Severity.SEVERITY_WARNING,
            Duration.ofSeconds(30),
            "chunks are under-replicated",
            "repair is automatic if enough nodes have free space; follow it with: dbfs tasks"),
    CHUNKS_TOO_CLOSE(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(10),
            "chunks have their replicas on too few hosts or in too few zones",
            "replicas are moved automatically if other hosts have free space; follow this with: dbfs tasks"),
    CLUSTER_WITHOUT_LEADER(
            Severity.SEVERITY_ERROR,
            Duration.ofSeconds(10),
            "a cluster has no leader, so its files are unavailable",
            "start its voting nodes to restore quorum (see: dbfs status); if they are permanently lost,"
                    + " fail over to its mirror, or without one see: dbfs node promote --help"),
    CLUSTER_QUORUM_AT_RISK(
            Severity.SEVERITY_WARNING,
            Duration.ofSeconds(30),
            "a cluster will lose quorum if one more voting node fails",
            "add a node on a third host; if `dbfs status` shows a node that is down, start it"),
    CLUSTER_ON_ONE_HOST(
            Severity.SEVERITY_WARNING,
            Duration.ofSeconds(30),
            "all replicas of a cluster's files are on one host",
            "add another host: dbfs token create --role node"),
    CLUSTER_SHORT_OF_NODES(
            Severity.SEVERITY_WARNING,
            Duration.ofSeconds(30),
            "a cluster has too few nodes with free space to store all replicas of new data",
            "add hosts or disks; if `dbfs status` shows a node that is down, start it"),
    CLUSTER_FULL(
            Severity.SEVERITY_ERROR,
            Duration.ofSeconds(10),
            "a cluster has no space for new data",
            "delete files and the snapshots that contain them, or add nodes or disks"),
    CLUSTER_WITHOUT_SPARE_SPACE(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(10),
            "a cluster lacks the free space to re-replicate its fullest node if that node fails",
            "add nodes or disks, or delete files"),
    CLUSTER_FAILED_OVER(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "a cluster has failed over to its mirror",
            "restart its nodes, then run: dbfs cluster recover CLUSTER"),
    MIRROR_STOPPED(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(1),
            "replication to a mirror has stopped",
            "start the mirror's nodes, and check the network between the two clusters"),
    MIRROR_INCOMPLETE(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(1),
            "a mirror has not copied all files yet, so it cannot take over",
            "wait for the copy to finish; for its progress, run: dbfs cluster list"),
    FILES_RETAINED(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "a cluster has versions of files that a failover or a restore left out",
            "run dbfs retained save DIRECTORY, copy back what you need, then run: dbfs retained discard"),
    MIRROR_LAGS(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(1),
            "a mirror lags more than 10 minutes behind",
            "raise `background_bandwidth` of the mirror's nodes, or add nodes"),
    MIRROR_OUT_OF_SYNC(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(1),
            "a mirror in sync mode is out of sync, so changes are acknowledged before they reach it",
            "wait if the mirror has just started; otherwise check its nodes and the network"),
    NODE_DEAD(
            Severity.SEVERITY_ERROR,
            Duration.ZERO,
            "a storage node is dead, and its chunks are re-replicated from other nodes",
            "restart it or, unless its cluster has failed over, remove it: dbfs node remove NAME"),
    NODE_SILENT(
            Severity.SEVERITY_WARNING,
            Duration.ofSeconds(5),
            "a storage node has not reported for several seconds",
            "check its host, its service and the network"),
    NODE_STOPPED(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(10),
            "a storage node was stopped and has not restarted",
            "restart it, or declare a maintenance window: dbfs node maintenance NAME --for TIME"),
    NODE_NOT_JOINED(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(1),
            "a storage node is enabled in systemd, but is not a member of any cluster",
            "on its host, find the cause with `journalctl -u UNIT` and start the unit; if the node is not needed, disable the unit"),
    NODE_MAINTENANCE_ENDS(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "a node's maintenance window expires within 10 minutes, and the node is still down",
            "start it, or extend the window: dbfs node maintenance NAME --for TIME"),
    NODE_SLOW(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "operations on mounts have been waiting for a storage node for more than 5 seconds",
            "check the load, disk and network of its host; list the operations with: dbfs slow"),
    REPLICA_HALTED(
            Severity.SEVERITY_ERROR,
            Duration.ofSeconds(10),
            "a Raft replica has halted because its disk is full or failing",
            "free some space on the disk, or replace the disk; see the log of the process"),
    REPLICA_REFILLING(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(10),
            "a process has been copying metadata from the other replicas for more than 10 minutes",
            "check the network between the replicas; see the log of the process"),
    DISK_FULL(
            Severity.SEVERITY_ERROR,
            Duration.ofSeconds(10),
            "a node accepts no new data because its disk is full except for the reserve",
            "free some space on the disk, or add a disk as another node"),
    DISK_NEARLY_FULL(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(1),
            "less than 10 % of a node's disk is free",
            "delete files and the snapshots that contain them, or add nodes or disks"),
    DISK_CLASS_FULL(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(1),
            "chunks are stored on another disk class than their policy names",
            "see the space by class in dbfs status; add disks of the full class, on as many hosts as there are replicas, or change the policy; the chunks then move automatically"),
    ERASURE_BLOCKED(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(1),
            "chunks cannot be encoded, repaired or decoded as their erasure policy requires",
            "start, undrain or add disks until the shape fits, set one that fits, or free some space; after the loss of a node, the fallback to replicas waits for restart_timeout; otherwise run dbfs doctor on the storage hosts and see their logs"),
    DISK_FAILED(
            Severity.SEVERITY_ERROR,
            Duration.ZERO,
            "a disk has been taken out of service",
            "mount, repair or replace the disk; any chunks on it are re-replicated, and it returns to service when it works again"),
    DISK_SLOW(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(1),
            "the sync latency of a node's disk exceeds 500 ms",
            "check for other load on the disk and for errors in the kernel log; drain the node if the"
                    + " disk is failing"),
    DAMAGE_FOUND(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "damaged or missing replicas or shards were found on a node since its last scrub began",
            "they are repaired automatically; if this recurs, drain the node and replace its disk"),
    SCRUB_OVERDUE(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "a node has not completed a scrub within `scrub_interval`",
            "raise its `background_bandwidth`"),
    DRAIN_STUCK(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(10),
            "a node's drain has made no progress for an hour",
            "check that the other nodes have free space and are not overloaded: dbfs tasks"),
    CLOCK_OFF(
            Severity.SEVERITY_WARNING,
            Duration.ofSeconds(10),
            "a host's clock differs from the supernode's by more than 30 seconds",
            "synchronize the clock with NTP"),
    CERTIFICATE_ENDS_SOON(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "a process's certificate expires within 14 days and has not been renewed automatically",
            "run on its host: dbfs cert renew"),
    CERTIFICATE_NOT_RENEWED(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "an administrator or client certificate has expired or expires within 14 days",
            "run on its host: dbfs cert renew; if the host is gone: dbfs cert revoke ROLE/NAME"),
    DESCRIPTORS_NEARLY_OUT(
            Severity.SEVERITY_WARNING,
            Duration.ofSeconds(10),
            "a process uses more than 80 % of its file descriptor limit",
            "raise its limit (ulimit -n, LimitNOFILE=) and restart it"),
    MEMORY_NEARLY_OUT(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(1),
            "a process uses more than 90 % of its Java heap",
            "raise its limit (-Xmx in DBFS_JAVA_OPTS) and restart it"),
    MOUNT_SILENT(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "a mount has not reported for more than 10 seconds; its locks and unflushed data are at risk",
            "check its host and the network; its session expires after `session_lease`"),
    MOUNT_MISSING(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(1),
            "a persistent mount has not been connected for more than a minute",
            "start its host, or run `mount DIR` there; if the host is retired, run: dbfs health forget HOST"),
    MOUNT_RESTARTED(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "the daemon of a mount has crashed or was killed within the last hour, and its keeper has replaced it",
            "look for the cause in the mount's log and the kernel's log; if memory was short, raise its limit"),
    MOUNT_STALLED(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "operations on a mount have been blocked for more than 30 seconds, excluding lock waits",
            "see what they are waiting for: dbfs slow"),
    FILES_RECOVERED(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "files of a mount that was unresponsive conflicted with changes by other mounts and were saved below /lost+found",
            "move the files that you need out of this directory, then remove it"),
    SUPERNODE_WITHOUT_LEADER(
            Severity.SEVERITY_ERROR,
            Duration.ZERO,
            "the supernode has no leader, so files cannot be opened, created or renamed",
            "start its processes to restore quorum; see: dbfs supernode list"),
    SUPERNODE_ALONE(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "the supernode has fewer than three processes, so a single failure can stop the system",
            "join more hosts, each with a token from: dbfs token create --role supernode,node,mount"),
    SUPERNODE_SILENT(
            Severity.SEVERITY_WARNING,
            Duration.ofSeconds(5),
            "a supernode process is not responding",
            "start it, or replace it: dbfs supernode remove HOST:PORT"),
    SUPERNODE_DISK_FULL(
            Severity.SEVERITY_ERROR,
            Duration.ZERO,
            "a supernode process is out of disk space; files cannot be created while this affects the leader or a quorum",
            "free some space on the disk that holds its data directory"),
    BACKUP_OVERDUE(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(15),
            "the scheduled metadata backups of a supernode process are failing, or the newest is older than twice `backup_interval`",
            "correct the reported cause, and the backup is retried within an hour; see: dbfs backup list"),
    CONTENT_BACKUP_FAILED(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "the last run of a content backup has failed",
            "correct the reported cause, and wait for the retry or run: dbfs backup run NAME"),
    CONTENT_BACKUP_OVERDUE(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(15),
            "a target has had no complete content backup for two of its intervals",
            "check that dbfs-backup.timer runs on the supernode hosts; to see the cause, run: dbfs backup run NAME"),
    SYSTEM_MISMATCH(
            Severity.SEVERITY_ERROR,
            Duration.ZERO,
            "a process is being refused because it belongs to another system",
            "start the supernode with its original data directory, or correct or stop the process on that host"),
    ROLLBACK_SUSPECTED(
            Severity.SEVERITY_ERROR,
            Duration.ZERO,
            "metadata has gone back to an older state, so no data is being deleted",
            "put the newer data directory back; if there is none, save the output of `dbfs status --lost` and run: dbfs rollback accept"),
    AUDIT_LOG_INCOMPLETE(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "a supernode process could not write entries to its audit log",
            "check its disk and its log; restarting the process resets the count"),
    VERSIONS_DIFFER(
            Severity.SEVERITY_WARNING,
            Duration.ofHours(1),
            "servers have been running different releases for more than an hour",
            "restart the servers that run the older release; see: dbfs upgrade status"),
    UPGRADE_NOT_FINALIZED(
            Severity.SEVERITY_WARNING,
            Duration.ofHours(1),
            "all servers run the new release, but its features are not enabled",
            "when you no longer need to roll back, run: dbfs upgrade finalize"),
    SECURITY_OFF(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "anyone who can reach the system's ports can read and delete all files",
            "enable TLS and authentication; see: dbfs security enable --help"),
    SECURITY_OPTIONAL(
            Severity.SEVERITY_WARNING,
            Duration.ofHours(1),
            "processes without certificates are still accepted",
            "find the processes that lack one, then require certificates; see: dbfs security status"),
    NOT_ENCRYPTED(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "a server of an encrypted system stores its data unencrypted",
            "run: dbfs encryption enable"),
    KEY_ON_DATA_DISK(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "a supernode process keeps its key on the disk that the key protects",
            "move the key to another device, and set `key_file` or `key_command`"),
    SNAPSHOT_OVERDUE(
            Severity.SEVERITY_WARNING,
            Duration.ofMinutes(5),
            "a scheduled snapshot has not been taken",
            "make all clusters available; to see the cause, run: dbfs snapshot create"),
    SNAPSHOTS_EXPIRED_EARLY(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "snapshots expired early within the last day because space was short",
            "add disks, or keep fewer snapshots; see: dbfs snapshot schedule"),
    QUOTA_NEARLY_FULL(
            Severity.SEVERITY_WARNING,
            Duration.ZERO,
            "a directory, user or group has used 90 % of its quota or more",
            "delete files or raise the limit; see: dbfs quota list"),
    QUOTAS_NOT_ENFORCED(
            Severity.SEVERITY_WARNING,
            Duration.ofSeconds(10),
            "the usage is being counted, or a mount runs a release without quotas",
            "wait for the count to finish, or upgrade and restart the mount");

    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\b(?:ROLE/NAME|HOST:PORT|NAME|CLUSTER|HOST|DIR|TIME)\\b");

    private final Severity severity;
    private final Duration gracePeriod;
    private final String meaning;
    private final String remedy;

    HealthCode(Severity severity, Duration gracePeriod, String meaning, String remedy) {
        this.severity = severity;
        this.gracePeriod = gracePeriod;
        this.meaning = meaning;
        this.remedy = remedy;
    }

    public Severity severity() {
        return severity;
    }

    /**
     * Returns how long the condition must hold before it is reported, so that elections and restarts cause no findings.
     */
    public Duration gracePeriod() {
        return gracePeriod;
    }

    /** Describes the problem in one line. */
    public String meaning() {
        return meaning;
    }

    /** Describes the remedy in one line. */
    public String remedy() {
        return remedy;
    }

    /**
     * Returns the remedy with its placeholders replaced, so that its commands can be pasted.
     *
     * @param subject the subject of a finding, such as "node a-disk1", "mount web3:/mnt/dbfs" or "admin/alice"
     */
    public String remedyFor(String subject) {
        String name = subject.substring(subject.indexOf(' ') + 1);
        int colon = name.indexOf(":/");
        return PLACEHOLDER
                .matcher(remedy)
                .replaceAll(placeholder -> Matcher.quoteReplacement(Quoting.name(
                        switch (placeholder.group()) {
                            case "TIME" -> "1h";
                            case "HOST" -> colon < 0 ? name : name.substring(0, colon);
                            case "DIR" -> name.substring(colon + 1);
                            default -> name;
                        })));
    }
}
