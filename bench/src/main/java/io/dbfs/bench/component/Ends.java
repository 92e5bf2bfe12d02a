package io.dbfs.bench.component;

import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.test.harness.TestSecurity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

/** The protection of both ends of a benchmark's connections. */
record Ends(TransportSecurity server, TransportSecurity client) {
    static Ends plain() {
        return new Ends(TransportSecurity.off(), TransportSecurity.off());
    }

    /** Creates a CA in a directory. The server gets the certificate of a node, and the client that of a mount. */
    static Ends withTls(Path directory) throws IOException {
        SecurityDirectory certificates = TestSecurity.create(directory, Instant.now());
        return new Ends(certificates.open(Role.NODE), certificates.open(Role.MOUNT));
    }
}
