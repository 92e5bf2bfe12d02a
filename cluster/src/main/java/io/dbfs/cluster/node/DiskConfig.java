package io.dbfs.cluster.node;

import io.dbfs.proto.DiskClass;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A further disk of a storage process.
 *
 * @param name its name as a node
 * @param diskClass empty if it is detected from the device
 */
public record DiskConfig(String name, Path path, Optional<DiskClass> diskClass) {}
