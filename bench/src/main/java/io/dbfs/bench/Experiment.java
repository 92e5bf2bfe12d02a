package io.dbfs.bench;

import com.google.errorprone.annotations.Immutable;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The experiments, in the order in which they run. */
enum Experiment {
    HEADLINE("the throughput figures of README", FileWorkloads::headline),
    TRANSFER("writes and cold reads of large files", FileWorkloads::transfer),
    ACCESS("sequential and random requests of 4 KiB", FileWorkloads::access),
    SMALLFILES("writes and cold reads of 4 KiB files", FileWorkloads::smallFiles),
    MEDIUMFILES("writes and cold reads of files of 64 KiB to 1 MiB", FileWorkloads::mediumFiles),
    LOCKS("locks and unlocks by one program", FileWorkloads::locks),
    APPEND("open, append a line, close", FileWorkloads::append),
    METADATA("create, stat, list, rename, unlink, mkdir and rmdir", FileWorkloads::metadata),
    SYNCED("synced overwrites and new files, by 1 and 4 threads", FileWorkloads::synced),
    TREE("tar, find and rm on a tree of small files", FileWorkloads::tree),
    CLIENTS("large files from 1 and 10 processes", FileWorkloads::largeClients),
    SMALLCLIENTS("small files from 1 and 10 processes", FileWorkloads::smallClients),
    PROGRAMS("PostgreSQL, SQLite, git and tar"),
    LOCK_TURNS("two mounts that alternate on one lock"),
    FAILOVER("the pause when a leader is killed"),
    ONECOPY("transfer with one replica"),
    COHERENCE("how soon one mount sees the changes of another"),
    SERVICES("copies through gateways, without TLS"),
    TLS("the overhead of TLS"),
    METRICS("the overhead of scraping metrics"),
    KEEPER("small files on a mount with and without a keeper"),
    MANY_DISKS("the memory and CPU time of three hosts with eight disks each, and with one"),
    SLOW_DISKS("synced writes with chunks on disks that take 8 ms for each seek and sync"),
    BACKUP_RATES("a first content backup and a restore, beside restic on the local disk"),
    BACKUP_INCREMENTAL("a content backup in which 100 of 1,000,000 files have changed"),
    QUOTA_RATES("creates and streamed writes with and without a quota"),
    QUOTA_OVERSHOOT("by how much 1, 4 and 16 clients exceed a quota of 1 GiB"),
    QUOTA_INDEX("the lag and the rebuild of the usage index, and dbfs du"),
    SNAPSHOT_PAUSE("the longest synced write during a snapshot, with 1 and 8 clusters"),
    SNAPSHOT_RATES("creates and synced overwrites with and without a new snapshot"),
    SNAPSHOT_LISTING("listings of a directory with 1,000 snapshots"),
    SNAPSHOT_COMMITS("the Raft commits of a snapshot of 1,000 and 1,000,000 files");

    /** One round of an experiment that needs only a directory. */
    @Immutable
    interface Workload {
        void run(FileWorkloads workloads) throws IOException;
    }

    final String description;
    final @Nullable Workload workload;

    Experiment(String description) {
        this(description, null);
    }

    Experiment(String description, @Nullable Workload workload) {
        this.description = description;
        this.workload = workload;
    }

    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean runsOnAnyFilesystem() {
        return workload != null || this == PROGRAMS;
    }

    /** Whether it runs on the systems that the options select. The other experiments start systems of their own. */
    boolean sharesSystems() {
        return runsOnAnyFilesystem() || this == LOCK_TURNS || this == FAILOVER;
    }

    static Set<Experiment> defaults() {
        Set<Experiment> defaults = EnumSet.range(TRANSFER, SMALLCLIENTS);
        defaults.addAll(EnumSet.range(ONECOPY, METRICS));
        return defaults;
    }

    /** Returns the experiment or the group of this name. */
    static Set<Experiment> named(String name) {
        return switch (name) {
            case "readme" -> EnumSet.of(HEADLINE, FAILOVER);
            case "everyday" -> EnumSet.of(MEDIUMFILES, LOCKS, APPEND, SYNCED, TREE, PROGRAMS);
            case "quotas" -> EnumSet.range(QUOTA_RATES, QUOTA_INDEX);
            case "snapshots" -> EnumSet.range(SNAPSHOT_PAUSE, SNAPSHOT_COMMITS);
            default ->
                EnumSet.of(Stream.of(values())
                        .filter(experiment -> experiment.id().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "--only: unknown experiment '" + name + "' (--help lists them)")));
        };
    }
}
