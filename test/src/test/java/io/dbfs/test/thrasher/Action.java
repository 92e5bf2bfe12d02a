package io.dbfs.test.thrasher;

import java.io.IOException;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The administrative procedures. Each consists of one or more rounds, in which faults hit it while the workload runs. */
enum Action {
    /** Only the routine commands. */
    WORK,
    DRAIN_NODE,
    REPLACE_NODE,
    /** A second storage process of a host is merged into the first, and its disk is then removed. */
    MERGE,
    REPLACE_SUPERNODE,
    SECOND_CLUSTER,
    MIRROR,
    /** A failover, the return of the failed cluster, and a failback. */
    FAILOVER,
    /** A backup, which is restored once or twice. */
    RESTORE,
    /** Content backups, of which some are killed, and a restore of the last one. */
    CONTENT_BACKUP,
    /** The supernode runs on older copies of its disks for a while. */
    ROLLBACK,
    /** Encrypts the system, or rotates its keys. */
    ENCRYPTION,
    CERTIFICATES,
    /** All hosts lose power right after an encoding, and the data then changes its shape. */
    ERASURE;

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Action parse(String label) {
        return Stream.of(values())
                .filter(action -> action.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("action: " + label + " (expected: one of "
                        + Stream.of(values()).map(Action::label).toList() + ")"));
    }

    void perform(Thrasher run, Dice dice) throws IOException {
        switch (this) {
            case WORK -> run.round(label(), Site.MAIN, Set.of(), round -> dice.idle(10_000, 20_000));
            case DRAIN_NODE -> new MemberActions(run, dice).drainNode();
            case REPLACE_NODE -> new MemberActions(run, dice).replaceNode();
            case MERGE -> new MemberActions(run, dice).merge();
            case REPLACE_SUPERNODE -> new MemberActions(run, dice).replaceSupernode();
            case SECOND_CLUSTER -> new MemberActions(run, dice).addCluster();
            case MIRROR -> run.mirror().mirror(dice);
            case FAILOVER -> run.mirror().failOverAndBack(dice);
            case RESTORE -> new RestoreActions(run, dice).restoreBackup();
            case CONTENT_BACKUP -> new ContentBackupActions(run, dice).backUpAndRestore();
            case ROLLBACK -> new RestoreActions(run, dice).rollBackSupernode();
            case ENCRYPTION -> new KeyActions(run, dice).encryptOrRotate();
            case CERTIFICATES -> new KeyActions(run, dice).rotateCertificates();
            case ERASURE -> new ErasureActions(run, dice).encodeAndConvert();
        }
    }
}
