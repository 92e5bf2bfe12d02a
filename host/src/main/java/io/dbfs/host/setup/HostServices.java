package io.dbfs.host.setup;

import io.dbfs.common.security.Role;
import io.dbfs.host.service.Background;
import io.dbfs.host.service.ServerUnit;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Starts a host's servers: as systemd units where these are installed, otherwise in the background. */
final class HostServices {
    private final HostPlan plan;
    private final PrintWriter out;

    HostServices(HostPlan plan, PrintWriter out) {
        this.plan = plan;
        this.out = out;
    }

    void startSupernode() throws IOException {
        start(Role.SUPERNODE, plan.supernodeFile());
    }

    void startNode() throws IOException {
        start(Role.NODE, plan.nodeFile());
    }

    private void start(Role role, Path file) throws IOException {
        ServiceFile service = new ServiceFile(role.text(), file);
        Optional<ServerUnit> unit = service.unit();
        if (unit.isPresent()) {
            // systemd creates the data directory.
            service.giveCertificates(plan.security());
            unit.get().enable();
            out.println("started  " + unit.get().name());
            return;
        }
        Path log = plan.data().resolve("log").resolve(file.getFileName() + ".log");
        long process = Background.start(List.of(role.text(), "-c", file.toString()), log, out);
        out.println("started  " + role.text() + " as process " + process + ", log " + log + "; after a reboot: dbfs "
                + role.text() + " -c " + file);
    }
}
