package io.dbfs.common.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.NamesGrpc;
import io.grpc.ServiceDescriptor;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RoleTableTest {
    @Test
    void everyMethodHasARow() throws Exception {
        List<String> unknown = methods().stream()
                .filter(method -> !RoleTable.allowsAnybody(method))
                .filter(method -> Arrays.stream(Role.values()).noneMatch(role -> RoleTable.allows(role, method)))
                .toList();
        assertEquals(List.of(), unknown, "methods that nobody may call");
    }

    @Test
    void rolesDoWhatTheyAreFor() {
        assertTrue(RoleTable.allows(Role.MOUNT, "dbfs.v1.Names/Execute"));
        assertTrue(RoleTable.allows(Role.MOUNT, "dbfs.v1.Members/Rewrite"), "fsync after a node has failed");
        assertTrue(RoleTable.allows(Role.NODE, "dbfs.v1.Registry/ReportNode"));
        assertTrue(RoleTable.allows(Role.CLIENT, "grpc.health.v1.Health/Check"));
        assertTrue(RoleTable.allowsRaft(Role.NODE, Role.NODE));
    }

    @Test
    void aSupernodeHostAdministers() {
        assertTrue(RoleTable.methodsOf(Role.SUPERNODE).containsAll(RoleTable.methodsOf(Role.ADMIN)));
    }

    @Test
    void rolesDoNothingElse() {
        assertFalse(RoleTable.allows(Role.NODE, "dbfs.v1.Names/Execute"));
        assertFalse(RoleTable.allows(Role.MOUNT, "dbfs.v1.Registry/ReportNode"));
        assertFalse(RoleTable.allows(Role.CLIENT, "dbfs.v1.Contents/Execute"));
        assertFalse(RoleTable.allows(Role.ADMIN, "dbfs.v1.Unknown/Execute"));
        assertFalse(RoleTable.allowsRaft(Role.MOUNT, Role.NODE));
        assertFalse(RoleTable.allowsRaft(Role.NODE, Role.SUPERNODE));
        assertFalse(RoleTable.allowsChunks(Role.CLIENT));
    }

    /** The methods of all services of the contract. */
    private static List<String> methods() throws IOException, URISyntaxException, ReflectiveOperationException {
        URI place = NamesGrpc.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI();
        Path contract = Path.of(place);
        if (Files.isDirectory(contract)) {
            return methodsIn(contract);
        }
        try (FileSystem jar = FileSystems.newFileSystem(contract)) {
            return methodsIn(jar.getPath("/"));
        }
    }

    private static List<String> methodsIn(Path root) throws IOException, ReflectiveOperationException {
        List<String> names;
        try (Stream<Path> files = Files.list(root.resolve("io/dbfs/proto"))) {
            names = files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith("Grpc.class"))
                    .map(name -> name.replace(".class", ""))
                    .toList();
        }
        assertTrue(names.size() > 10, names::toString);
        Stream.Builder<String> methods = Stream.builder();
        for (String name : names) {
            ServiceDescriptor service = (ServiceDescriptor) Class.forName("io.dbfs.proto." + name)
                    .getMethod("getServiceDescriptor")
                    .invoke(null);
            service.getMethods().forEach(method -> methods.add(method.getFullMethodName()));
        }
        return methods.build().toList();
    }
}
