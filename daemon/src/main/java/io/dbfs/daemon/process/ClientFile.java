package io.dbfs.daemon.process;

import io.dbfs.common.DurableFiles;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.config.YamlAddresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the supernode's addresses in a host's {@code client.yaml} up to date, so that later mounts and commands find
 * the system even if the processes through which the host joined are gone.
 */
public final class ClientFile {
    private static final Logger LOG = LoggerFactory.getLogger(ClientFile.class);
    /**
     * Matches the list as {@code dbfs join} writes it. A list in another format was edited by the user and is left
     * unchanged.
     */
    private static final Pattern SUPERNODES = Pattern.compile("(?m)^supernodes: \\[.*]$");

    private ClientFile() {}

    /** Writes the addresses to the file now and whenever they change. */
    public static void keep(Path file, SupernodeAddresses addresses) {
        addresses.listen(current -> {
            try {
                write(file, current);
            } catch (IOException e) {
                LOG.warn("the supernode's new addresses {} are not stored in {}: {}", current, file, e.toString());
            }
        });
    }

    private static void write(Path file, List<String> addresses) throws IOException {
        String text = Files.readString(file);
        String line = "supernodes: " + YamlAddresses.list(addresses);
        String changed = SUPERNODES.matcher(text).replaceFirst(Matcher.quoteReplacement(line));
        if (!changed.equals(text)) {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
            DurableFiles.write(file, changed);
            Files.setPosixFilePermissions(file, permissions);
            DurableFiles.sync(file);
        }
    }
}
