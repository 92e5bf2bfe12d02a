package io.dbfs.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.DataDirectory;
import io.dbfs.common.DirectoryLabel;
import io.dbfs.test.disk.PowerCuts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class IdentityPowerLossTest {
    private static final NodeIdentity.Joined JOINED = new NodeIdentity.Joined(7, "uuid");

    @TempDir
    Path directory;

    private enum Step {
        NONE,
        CREATED,
        JOINED,
        ACCEPTED
    }

    @Test
    void aNewNodeKeepsItsIdentityInADirectoryThatAnAdministratorCreated() throws IOException {
        try (PowerCuts<Step> cuts = new PowerCuts<>(directory)) {
            cuts.acknowledge(Step.NONE);
            NodeDirectories node = directories(cuts.root());
            DataDirectory.open(Files.createDirectories(node.data()), "node", "main")
                    .close();
            cuts.acknowledge(Step.CREATED);
            NodeIdentity identity = NodeIdentity.load(node);
            identity.set(JOINED);
            cuts.acknowledge(Step.JOINED);
            identity.accept();
            cuts.acknowledge(Step.ACCEPTED);
            cuts.verify(IdentityPowerLossTest::check);
        }
    }

    private static void check(Path image, Step done, Step next) throws IOException {
        NodeDirectories node = directories(image);
        assertTrue(done == Step.NONE || DataDirectory.isOf(node.data(), "node", "main"), "the identity is lost");
        DataDirectory.open(node.data(), "node", "main").close();
        NodeIdentity identity = NodeIdentity.load(node);
        if (next == Step.ACCEPTED) {
            assertEquals(JOINED, identity.get());
            for (Path labeled : node.both()) {
                assertEquals(node.owner(), DirectoryLabel.OWNER.read(labeled));
            }
        }
        if (done != Step.JOINED) {
            assertEquals(done == Step.ACCEPTED, identity.accepted(), "accepted");
        }
    }

    private static NodeDirectories directories(Path root) {
        return new NodeDirectories(root.resolve("var/lib/data"), "main/node1");
    }
}
