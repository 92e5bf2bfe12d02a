package io.dbfs.client.lock;

import io.dbfs.client.connection.LocksClient;
import io.dbfs.client.lock.LockOwners.Owner;
import io.dbfs.client.model.LockCommand;
import io.dbfs.client.model.LockConflict;
import io.dbfs.client.model.LockOutcome;
import io.dbfs.client.model.LockRequest;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.fs.FileSystem.Lock;
import io.dbfs.common.takeover.Intent;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends lock commands to one cluster under this mount's lease, and starts a new lease if necessary. Thread-safe; blocks. */
final class LockSender {
    private static final Logger LOG = LoggerFactory.getLogger(LockSender.class);

    /** Attempts to start a lease while the cluster is still ending the previous one. */
    private static final int BEGIN_ATTEMPTS = 12;

    private final LocksClient client;
    private final LockLedger ledger;
    private final long holder;
    private final LongSupplier nanoTime;
    private final Runnable pause;

    LockSender(LocksClient client, LockLedger ledger, LongSupplier nanoTime, Runnable pause) {
        this.client = client;
        this.ledger = ledger;
        this.holder = ledger.holder();
        this.nanoTime = nanoTime;
        this.pause = pause;
    }

    LockOutcome send(Intent intent, LockCommand command) {
        for (int attempt = 1; ; attempt++) {
            long sent = nanoTime.getAsLong();
            long used = ledger.leaseNumber();
            try {
                LockOutcome reply = client.execute(intent, new LockRequest(holder, used, command));
                if (used == 0 && ledger.hasLost(reply.lease().number())) {
                    // A new leader continues a lease that its predecessor had declared expired but not yet dropped.
                    drop(reply.lease().number());
                    throw new FsException(Errno.ESTALE, "the lease had locks that this mount has given up");
                }
                ledger.update(sent, reply);
                return reply;
            } catch (FsException e) {
                if (e.errno() != Errno.ESTALE) {
                    throw e;
                }
                boolean again = used == 0
                        ? command instanceof LockCommand.Acquire && attempt < BEGIN_ATTEMPTS
                        : ledger.ended(used);
                if (!again) {
                    throw new FsException(Errno.ENOLCK, "lock lease " + used + " ended", e);
                }
                pause.run();
            }
        }
    }

    /** Sends a command that belongs to one lease, and that is unnecessary if the lease has ended. */
    void sendUnder(long lease, LockCommand command) {
        try {
            var _ = client.execute(Intent.NONE, new LockRequest(holder, lease, command));
        } catch (FsException e) {
            if (e.errno() != Errno.ESTALE) {
                throw e;
            }
            ledger.ended(lease);
            // A new leader could otherwise continue the lease, without this command.
            drop(lease);
        }
    }

    Optional<LockConflict> test(Owner owner, Lock lock) {
        return client.test(holder, owner.inode(), owner.id(), lock);
    }

    /** Releases all locks and delegations of a lease. */
    void drop(long lease) {
        LockRequest request = new LockRequest(holder, lease, new LockCommand.DropHolder());
        while (client.execute(Intent.NONE, request).more()) {
            LOG.debug("more locks to drop");
        }
    }
}
