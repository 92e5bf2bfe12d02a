package io.dbfs.test.harness;

import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.supernode.authority.NewSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Certificates for every role of a deployment, in one directory. */
public final class TestSecurity {
    private TestSecurity() {}

    /** Creates a CA and the certificates in a directory. */
    public static SecurityDirectory create(Path path, Instant issued) throws IOException {
        SecurityDirectory directory = new SecurityDirectory(path);
        NewSystem.found(List.of(new NewSystem.Host(directory, "one", List.of(Role.values()))), issued);
        return directory;
    }
}
