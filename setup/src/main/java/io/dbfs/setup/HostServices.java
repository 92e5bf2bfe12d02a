package io.dbfs.setup;

import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.host.Background;
import io.dbfs.host.ServerUnit;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Starts a host's servers: as systemd units where these are installed, otherwise in the background. */
final class HostServices {
    /** The units create this directory, and may write below it. */
    private static final Path UNIT_STATE = Path.of("/var/lib/dbfs");

    private final SecurityDirectory certificates;
    private final Path logs;
    private final PrintWriter out;

    /** @param logs the directory for the logs of servers that do not run as units */
    HostServices(SecurityDirectory certificates, Path logs, PrintWriter out) {
        this.certificates = certificates;
        this.logs = logs;
        this.out = out;
    }

    /** Fails if a unit will run this file and cannot use this data directory. */
    static void requireUsable(ServiceFile service, Path data) throws IOException {
        if (service.unit().isPresent()) {
            ServerUnit.requireVisible("data", data);
        }
        if (Files.exists(data)) {
            DataPreparation.requireUnusedByOthers(data);
        }
    }

    /** Lets the unit of a server, if it has one, write to its data directory. */
    void prepare(ServiceFile service) throws IOException {
        if (service.unit().isPresent()
                && (!service.disks().isEmpty() || !service.data().orElseThrow().startsWith(UNIT_STATE))) {
            DataPreparation.prepare(service.path(), /* replaceLost= */ false);
        }
    }

    /** Starts a server, unless it is running. */
    void start(ServiceFile service) throws IOException {
        Optional<ServerUnit> unit = service.unit();
        if (unit.isPresent()) {
            service.giveCertificates(certificates);
            unit.get().enable();
            out.println("started  " + unit.get().name());
            return;
        }
        if (!service.processes().isEmpty()) {
            out.println("running  " + service.role() + " of " + service.path());
            return;
        }
        Path log = logs.resolve(service.path().getFileName() + ".log");
        long process =
                Background.start(List.of(service.role(), "-c", service.path().toString()), log, out);
        out.println("started  " + service.role() + " as process " + process + ", log " + log + "; after a reboot: dbfs "
                + service.role() + " -c " + service.path());
    }
}
