package io.dbfs.client.inode;

import io.dbfs.client.model.Headroom.Amount;
import io.dbfs.client.model.Headroom.Standing;

/**
 * A mount's estimate of how much of one quota is used. Not thread-safe.
 *
 * <p>The supernode's figure lags, and does not say which of this mount's changes it includes. The estimate is therefore the larger of two
 * sums: the last exact figure plus everything that was charged since, which is never too low for a single writer, and the latest figure
 * plus the charges of the last seconds, which follows other writers. An estimate that is too high only causes another exact count.
 */
final class QuotaAccount {
    private Standing latest;
    private long fetchedNanos;
    private Amount exactAndCharged;

    /** The charges since the latest figure was fetched, and between the two fetches before. */
    private Amount current = Amount.NONE;

    private Amount previous = Amount.NONE;

    /** Everything that was ever charged. */
    private Amount charged = Amount.NONE;

    QuotaAccount(Standing first, long nowNanos) {
        latest = first;
        fetchedNanos = nowNanos;
        exactAndCharged = first.used();
    }

    Standing latest() {
        return latest;
    }

    long fetchedNanos() {
        return fetchedNanos;
    }

    Amount charged() {
        return charged;
    }

    /** Applies a usage count that may lack the most recent changes. */
    void update(Standing standing, long nowNanos) {
        if (latest.limit().equals(Amount.NONE)) {
            // There was no figure to add the charges to.
            exactAndCharged = standing.used().plus(previous).plus(current);
        }
        latest = standing;
        fetchedNanos = nowNanos;
        previous = current;
        current = Amount.NONE;
    }

    /**
     * Applies a usage count that includes all changes up to some moment.
     *
     * @param chargedBefore {@link #charged} at that moment
     */
    void settle(Standing standing, Amount chargedBefore, long nowNanos) {
        latest = standing;
        fetchedNanos = nowNanos;
        previous = Amount.NONE;
        current = charged.beyond(chargedBefore);
        exactAndCharged = standing.used().plus(current);
    }

    /** Whether there is room for some growth. A limit that is already exceeded does not matter unless the growth adds to it. */
    boolean allows(Amount growth, Amount credit) {
        Amount recent = latest.used().plus(previous).plus(current);
        return fits(
                        growth.bytes(),
                        Math.max(exactAndCharged.bytes(), recent.bytes()) - credit.bytes(),
                        latest.limit().bytes())
                && fits(
                        growth.inodes(),
                        Math.max(exactAndCharged.inodes(), recent.inodes()) - credit.inodes(),
                        latest.limit().inodes());
    }

    private static boolean fits(long growth, long used, long limit) {
        return growth == 0 || limit == 0 || growth <= limit - Math.max(0, used);
    }

    void charge(Amount growth) {
        current = current.plus(growth);
        charged = charged.plus(growth);
        exactAndCharged = exactAndCharged.plus(growth);
    }
}
