package io.dbfs.cluster.node;

import io.dbfs.common.DataDirectory;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.SupernodeAddresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the supernode's addresses in a node's data directory, one per line. A restarting node can thus find the
 * supernode even if all processes in its configuration have been replaced.
 */
final class SupernodeFile {
    private static final Logger LOG = LoggerFactory.getLogger(SupernodeFile.class);
    private static final String FILE = "SUPERNODES";

    private SupernodeFile() {}

    /**
     * Reads the file, if there is one, and writes all later changes to it.
     *
     * @param listener receives all known addresses now and after each change
     */
    static void keep(SupernodeAddresses addresses, Path directory, Consumer<List<String>> listener) throws IOException {
        Path file = directory.resolve(FILE);
        if (Files.exists(file)) {
            addresses.learn(Files.readAllLines(file));
        }
        listener.accept(addresses.get());
        addresses.listen(current -> {
            try {
                DataDirectory.requireMounted(directory);
                DurableFiles.write(file, String.join("\n", current) + "\n");
            } catch (IOException e) {
                LOG.warn("the supernode's new addresses {} are not stored in {}: {}", current, file, e.toString());
            }
            listener.accept(addresses.get());
        });
    }
}
