package io.dbfs.daemon;

import io.dbfs.client.codec.SessionCalls;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.InodeId;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.daemon.process.User;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches in a file the state that a persistent mount received when it was last connected. The next start needs it to
 * mount an export before the servers respond, and {@code dbfs umount --persistent} needs it to reach the system while
 * the mount is not running.
 */
public final class PersistentMountRecord {
    private static final Logger LOG = LoggerFactory.getLogger(PersistentMountRecord.class);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    private final Path mountPoint;
    private final String host;
    private final List<String> supernodes;
    private final Optional<Path> security;
    private final MountTraits traits;

    PersistentMountRecord(
            Path mountPoint, String host, List<String> supernodes, Optional<Path> security, MountTraits traits) {
        this.mountPoint = mountPoint;
        this.host = host;
        this.supernodes = List.copyOf(supernodes);
        this.security = security;
        this.traits = traits;
    }

    /** Returns the record of a mount point, or empty if there is none or it is unreadable. */
    public static Optional<PersistentMountRecord> find(Path mountPoint) {
        Properties values = new Properties();
        try (Reader file = Files.newBufferedReader(fileOf(mountPoint))) {
            values.load(file);
            return Optional.of(new PersistentMountRecord(
                    mountPoint,
                    values.getProperty("host", ""),
                    List.of(values.getProperty("supernodes", "").split(",", -1)),
                    Optional.ofNullable(values.getProperty("security")).map(Path::of),
                    new MountTraits(
                            new InodeId(Long.parseLong(values.getProperty("root", ""))),
                            Boolean.parseBoolean(values.getProperty("read_only")),
                            Boolean.parseBoolean(values.getProperty("checks_permissions")))));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("{} is unreadable and is ignored: {}", fileOf(mountPoint), e.toString());
            return Optional.empty();
        }
    }

    /** Returns the host name under which the supernode knows the mount. */
    public String host() {
        return host;
    }

    MountTraits traits() {
        return traits;
    }

    /** Writes the file. A failure is only logged, since the mount works without it. */
    void store() {
        Properties values = new Properties();
        values.setProperty("host", host);
        values.setProperty("supernodes", String.join(",", supernodes));
        security.ifPresent(path -> values.setProperty("security", path.toString()));
        values.setProperty("root", Long.toString(traits.root().value()));
        values.setProperty("read_only", Boolean.toString(traits.readOnly()));
        values.setProperty("checks_permissions", Boolean.toString(traits.checksPermissions()));
        try {
            StringWriter text = new StringWriter();
            values.store(text, "The persistent mount " + mountPoint);
            DurableFiles.createDirectories(User.mountCacheDirectory());
            DurableFiles.write(fileOf(mountPoint), text.toString());
        } catch (IOException e) {
            LOG.warn("{} cannot be written: {}", fileOf(mountPoint), e.toString());
        }
    }

    public void delete() throws IOException {
        DurableFiles.delete(fileOf(mountPoint));
    }

    /**
     * Records at the supernode whether the health checks should expect this mount.
     *
     * @throws io.dbfs.common.FsException if the supernode refuses or does not respond
     */
    public void setExpected(boolean expected) throws IOException {
        try (Channels channels = new Channels(SecurityDirectory.open(security, Role.MOUNT))) {
            Object _ = new SystemGroups(() -> supernodes, channels::control, RetryPolicy.of(CALL_TIMEOUT))
                    .supernode()
                    .call(SessionCalls.expectMount(host, mountPoint.toString(), expected));
        }
    }

    /** The name is a hash, because a path may be longer than a file name. */
    private static Path fileOf(Path mountPoint) {
        return User.mountCacheDirectory()
                .resolve(
                        UUID.nameUUIDFromBytes(mountPoint.toString().getBytes(StandardCharsets.UTF_8)) + ".properties");
    }
}
