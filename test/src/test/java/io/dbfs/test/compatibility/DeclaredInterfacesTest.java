package io.dbfs.test.compatibility;

import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the interfaces that can be described without a running system with the golden files. */
final class DeclaredInterfacesTest {
    @Test
    void commandsAndOptionsAreCompatible() throws IOException {
        GoldenFile.named("commands").check(CommandFacts.collect());
    }

    @Test
    void configurationKeysAreCompatible() throws Exception {
        GoldenFile golden = GoldenFile.named("configuration-keys");
        golden.check(ConfigurationFacts.keys(golden.read()));
    }

    @Test
    void mountOptionsAreCompatible() throws IOException {
        GoldenFile.named("mount-options").check(ConfigurationFacts.mountOptions());
    }

    @Test
    void protoDescriptorsAreCompatible() throws Exception {
        GoldenFile.named("proto").check(ProtoFacts.collect());
    }

    @Test
    void theJavaClientIsCompatible() throws Exception {
        GoldenFile.named("java-client").check(JavaClientFacts.collect());
    }

    @Test
    void thePythonClientIsCompatible(@TempDir Path scratch) throws IOException {
        Path facts = scratch.resolve("facts");
        // The distribution's interpreter is the one that has the gRPC packages.
        Shell.run(
                Path.of("").toAbsolutePath(),
                "PYTHONPATH=../sdk/python DBFS_STUBS='" + scratch.resolve("stubs") + "' /usr/bin/python3 -B"
                        + " src/test/resources/compatibility/describe_python_client.py >'" + facts + "'");
        GoldenFile.named("python-client").check(Facts.parse(Files.readAllLines(facts)));
    }
}
