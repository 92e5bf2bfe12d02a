package io.dbfs.cluster.node;

import io.dbfs.common.DataDirectory;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.DirectoryLabel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The data directory and the chunk directory of a node. Both are labeled, because they may be on different disks.
 *
 * @param owner the label of this node
 */
record NodeDirectories(Path data, String owner) {
    static final String CHUNKS = "chunks";

    static NodeDirectories of(NodeConfig config) {
        return of(config.dataDirectory(), config.self().cluster(), config.self().name());
    }

    static NodeDirectories of(Path data, String cluster, String node) {
        return new NodeDirectories(data, cluster + "/" + node);
    }

    Path chunks() {
        return data.resolve(CHUNKS);
    }

    List<Path> both() {
        return List.of(data, chunks());
    }

    /** Fails with a {@link DataDirectoryException} if one of the directories belongs to another node. */
    void requireOwn() throws IOException {
        for (Path directory : both()) {
            String found = DirectoryLabel.OWNER.read(directory);
            if (!found.isEmpty() && !found.equals(owner)) {
                throw new DataDirectoryException(directory + " belongs to node " + found + " (expected: " + owner
                        + "). Probably two disks were swapped, or the directory was copied; use this node's own directory,"
                        + " or an empty one for a new node");
            }
        }
    }

    /** Labels both directories, once the cluster has confirmed that they are this node's. */
    void label() throws IOException {
        DataDirectory.requireMounted(data);
        for (Path directory : both()) {
            DirectoryLabel.OWNER.write(directory, owner);
        }
    }
}
