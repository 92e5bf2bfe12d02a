package io.dbfs.client.model;

import io.dbfs.common.LockHolder;
import io.dbfs.common.fs.FileSystem.Lock;
import java.util.Optional;

/**
 * A lock that conflicts with a request.
 *
 * @param holder empty if the cluster does not report it
 * @param undecided whether the conflict is only assumed, because another mount has not returned its delegation yet
 */
public record LockConflict(Lock lock, Optional<LockHolder> holder, boolean undecided) {}
