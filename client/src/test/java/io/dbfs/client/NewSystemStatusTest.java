package io.dbfs.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.security.Role;
import io.dbfs.proto.GetStatusRequest;
import io.dbfs.proto.Protection;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NewSystemStatusTest {
    @Test
    void securityIsNotReportedAsOffBeforeTheCaIsInTheReplicatedState(@TempDir Path directory) throws IOException {
        TestCertificates certificates = new TestCertificates(directory);
        // Without the files of the CA, the supernode stays as it is in the first second of a new system.
        try (SupernodeServer supernode = MemorySupernode.start(
                        "127.0.0.1:0",
                        certificates.of(TestCertificates.identity(Role.SUPERNODE, "one")),
                        Optional.empty());
                Channels admin = new Channels(certificates.of(TestCertificates.identity(Role.ADMIN, "alice")))) {
            assertEquals(
                    Protection.PROTECTION_REQUIRED,
                    RegistryGrpc.newBlockingStub(admin.control(supernode.address()))
                            .getStatus(GetStatusRequest.getDefaultInstance())
                            .getProtection());
        }
    }
}
