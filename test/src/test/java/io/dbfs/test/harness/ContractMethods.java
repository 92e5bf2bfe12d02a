package io.dbfs.test.harness;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.NamesGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the methods of the package {@code dbfs.v1}. */
public final class ContractMethods {
    private ContractMethods() {}

    /** The methods of all services of the contract. */
    public static List<MethodDescriptor<?, ?>> all()
            throws IOException, URISyntaxException, ReflectiveOperationException {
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

    private static List<MethodDescriptor<?, ?>> methodsIn(Path root) throws IOException, ReflectiveOperationException {
        List<String> names;
        try (Stream<Path> files = Files.list(root.resolve("io/dbfs/proto"))) {
            names = files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith("Grpc.class"))
                    .map(name -> name.replace(".class", ""))
                    .toList();
        }
        assertTrue(names.size() > 10, names::toString);
        Stream.Builder<MethodDescriptor<?, ?>> methods = Stream.builder();
        for (String name : names) {
            ServiceDescriptor service = (ServiceDescriptor) Class.forName("io.dbfs.proto." + name)
                    .getMethod("getServiceDescriptor")
                    .invoke(null);
            service.getMethods().forEach(methods);
        }
        return methods.build().toList();
    }
}
