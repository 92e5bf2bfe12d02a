package io.dbfs.services;

import io.dbfs.common.fs.FileSystem;
import io.dbfs.services.file.FileStore;
import io.dbfs.services.file.Transfers;
import io.dbfs.services.path.UserDirectory;

/**
 * The parts of a connected gateway on which another protocol can be built. Thread-safe.
 *
 * @param fileSystem checks no permissions
 */
public record GatewayFiles(FileSystem fileSystem, FileStore store, Transfers transfers, UserDirectory users) {}
