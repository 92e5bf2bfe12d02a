package io.dbfs.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefaultDataTest {
    private static final String ADDRESSES = """
            supernode 127.0.0.1:20001/20002
            node-1 127.0.0.1:20003/20004
            node-2 127.0.0.1:20005/20006
            node-3 127.0.0.1:20007/20008
            """;

    @TempDir
    Path parent;

    @Test
    void upHasADirectoryOfItsOwnBesideThoseOfTheUnits() throws IOException {
        assertEquals(parent.resolve("dbfs-up"), DefaultData.ofSystem(parent));
        // Left by an earlier "up" that found the units' supernode there and failed.
        Path shared = Files.createDirectory(parent.resolve("dbfs"));
        Files.writeString(shared.resolve("addresses"), ADDRESSES);
        DataDirectory.open(shared.resolve("supernode"), "supernode", "a:7401").close();
        assertEquals(parent.resolve("dbfs-up"), DefaultData.ofSystem(parent));
    }

    @Test
    void upFindsWhatAnEarlierVersionStored() throws IOException {
        Path shared = Files.createDirectory(parent.resolve("dbfs"));
        Files.writeString(shared.resolve("addresses"), ADDRESSES);
        DataDirectory.open(shared.resolve("supernode"), "supernode", "127.0.0.1:20002")
                .close();
        assertEquals(shared, DefaultData.ofSystem(parent));
    }
}
