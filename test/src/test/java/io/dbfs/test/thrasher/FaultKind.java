package io.dbfs.test.thrasher;

/** The faults that {@link Faults} injects. */
enum FaultKind {
    /** A server gets SIGKILL, SIGTERM or SIGSTOP. */
    KILL,
    STOP,
    PAUSE,
    /** All servers of a Raft group are killed. */
    OUTAGE,
    /** A host is partitioned from another one or from all, in one direction or in both. */
    PARTITION,
    /** One server host loses power. */
    POWER,
    /** All server hosts lose power. */
    BLACKOUT,
    /** The disk of a server has no free block. */
    FULL,
    /** One of the further disks of a storage process disappears. */
    DISK,
    /** Bits are flipped in the chunks of one node. */
    DAMAGE,
    /** The daemon of a mount is killed, reloaded or paused. */
    DAEMON,
    RELOAD,
    FREEZE,
    /** A mount is killed together with its keeper. */
    CLIENT,
    /** The gateway is killed. */
    GATEWAY
}
