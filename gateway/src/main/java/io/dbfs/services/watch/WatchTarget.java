package io.dbfs.services.watch;

import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.ServiceUser;
import java.util.function.Supplier;

/**
 * The directory that a user watches.
 *
 * @param path as the user has named it
 * @param resolver resolves the path again; fails with EACCES if the user cannot list the directory
 */
public record WatchTarget(FileSystem fileSystem, ServiceUser user, FilePath path, Supplier<InodeId> resolver) {}
