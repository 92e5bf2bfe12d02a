package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class PolicyCommandTest {
    @RegisterExtension
    final CommandSupernode supernode = new CommandSupernode();

    @Test
    void aShapeIsRefusedWhileThereAreNoStorageNodes() {
        CommandRun refusal = supernode.run("policy", "set", "/", "--erasure", "4+2");

        assertEquals(1, refusal.status(), refusal.toString());
        assertTrue(refusal.err().get(0).contains("dbfs join"), refusal.toString());
        assertFalse(supernode.run("policy", "show", "/").out().contains("4+2"));
    }
}
