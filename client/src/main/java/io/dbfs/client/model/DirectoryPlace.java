package io.dbfs.client.model;

import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.util.Optional;

/**
 * Where a directory is.
 *
 * @param parent the directory that has its name
 * @param name empty for the root
 */
public record DirectoryPlace(Identity directory, InodeId parent, Optional<Name> name) {}
