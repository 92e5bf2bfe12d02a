package io.dbfs.server;

import io.dbfs.cluster.node.DiskConfig;
import io.dbfs.cluster.node.DiskSource;
import io.dbfs.common.config.ConfigException;
import io.dbfs.common.security.Role;
import io.dbfs.server.encryption.DiskKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The further disks in the configuration file of a running storage process. Thread-safe. */
public final class ConfiguredDisks implements DiskSource, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredDisks.class);

    private final Path file;
    private final Optional<DiskKeys> keys;
    private List<Long> version;
    private List<DiskConfig> disks;

    public ConfiguredDisks(Path file) {
        this.file = file;
        version = version();
        disks = NodeSettings.disks(file);
        keys = new ServerFile(Role.NODE, file).diskKeys();
    }

    void follow(Supplier<List<String>> supernodes) {
        keys.ifPresent(present -> present.follow(supernodes));
    }

    private List<Long> version() {
        return List.of(file.toFile().lastModified(), file.toFile().length());
    }

    @Override
    public synchronized List<DiskConfig> disks() {
        List<Long> current = version();
        if (!current.equals(version)) {
            version = current;
            try {
                disks = NodeSettings.disks(file);
            } catch (ConfigException e) {
                LOG.warn("the disks of this process stay as they are: {}", e.getMessage());
            }
        }
        return disks;
    }

    @Override
    public Unlocked unlock(DiskConfig disk, BooleanSupplier cancelled) throws IOException {
        return keys.isPresent() ? keys.get().unlock(disk, cancelled) : DiskSource.super.unlock(disk, cancelled);
    }

    @Override
    public void close() {
        keys.ifPresent(DiskKeys::close);
    }
}
