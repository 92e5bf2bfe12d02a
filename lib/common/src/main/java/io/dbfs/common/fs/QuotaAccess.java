package io.dbfs.common.fs;

import io.dbfs.common.Attributes;
import io.dbfs.common.InodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Quota queries for services that build files outside of their destination. The defaults describe a filesystem without quotas. */
public interface QuotaAccess {
    QuotaAccess NONE = new QuotaAccess() {};

    /** Returns whether any quota exists. This needs no request. */
    default boolean exist() {
        return false;
    }

    /** Returns the directories with a quota at and above a directory. */
    default List<InodeId> limitedDirectories(InodeId directory) {
        return List.of();
    }

    /** Returns the bytes that are charged below a directory, or 0 if they are unknown. */
    default long bytesBelow(InodeId directory) {
        return 0;
    }

    /** Fails with EDQUOT if the quota of a user or of a group has no room for this many more bytes. Nothing is reserved. */
    default void requireOwnerRoom(int uid, int gid, long bytes) {}

    /** Runs operations on the calling thread that no quota refuses. They must only add what the caller is about to free again. */
    default <T> T overdraw(Supplier<T> operations) {
        return operations.get();
    }

    /** Runs operations on the calling thread that may exceed directory quotas by an amount that the caller will free. */
    default <T> T withCredit(long bytes, long inodes, Supplier<T> operations) {
        return operations.get();
    }

    /** Runs a change of a file's owner and group. Their quotas need room only for its growth over a file of theirs that it will replace. */
    default <T> T changeOwners(Attributes file, int uid, int gid, Optional<Attributes> replaced, Supplier<T> change) {
        return change.get();
    }
}
