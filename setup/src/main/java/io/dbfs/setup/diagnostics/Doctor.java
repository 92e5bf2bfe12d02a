package io.dbfs.setup.diagnostics;

import io.dbfs.host.HostSettings;
import io.dbfs.server.ServerFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs all checks of this host. */
public final class Doctor {
    private Doctor() {}

    /** Checks the host, the servers that are configured in a directory, and their system. */
    public static List<Diagnosis> examine(Path config) throws IOException {
        List<Diagnosis> invalid = new ArrayList<>();
        List<ConfiguredServer> servers = ConfiguredServer.in(config, invalid);
        List<Diagnosis> results = new ArrayList<>(new HostCheck(Path.of("/")).run(servers));
        results.addAll(invalid);
        PortCheck ports = new PortCheck(SystemCheck::answers);
        DataDirectoryCheck directories = new DataDirectoryCheck(System::nanoTime);
        for (ConfiguredServer server : servers.isEmpty() ? ConfiguredServer.USUAL : servers) {
            results.addAll(ports.run(server));
            results.addAll(directories.run(server));
        }
        servers.forEach(server ->
                EncryptionCheck.run(ServerFile.of(Path.of(server.name()))).ifPresent(results::add));
        results.addAll(SystemCheck.run(
                HostSettings.of(List.of(config.resolve("client.yaml"))).supernodes()));
        return results;
    }
}
