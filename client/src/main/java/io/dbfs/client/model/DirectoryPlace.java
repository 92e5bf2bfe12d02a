package io.dbfs.client.model;

import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import java.util.Optional;

/**
 * The location of a directory in the tree.
 *
 * @param parent the directory that contains it
 * @param name empty for the root
 */
public record DirectoryPlace(Identity directory, InodeId parent, Optional<Name> name) {}
