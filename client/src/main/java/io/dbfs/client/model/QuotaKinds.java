package io.dbfs.client.model;

/**
 * Which kinds of quotas exist.
 *
 * @param revision increases with every change of a quota
 */
public record QuotaKinds(long revision, boolean directories, boolean users, boolean groups) {
    public static final QuotaKinds NONE =
            new QuotaKinds(0, /* directories= */ false, /* users= */ false, /* groups= */ false);

    public boolean any() {
        return directories || users || groups;
    }
}
