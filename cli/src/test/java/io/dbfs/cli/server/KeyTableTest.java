package io.dbfs.cli.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Checks that docs/configuration.md lists the same keys as the program. */
class KeyTableTest {
    private static final String BEGIN = "<!-- keys: printed by \"dbfs config keys\" -->\n";
    private static final String END = "<!-- end of keys -->";

    @Test
    void theDocumentHasEveryKeyAsTheProgramHasIt() throws IOException {
        String document = Files.readString(Path.of("..", "docs", "configuration.md"));
        int begin = document.indexOf(BEGIN) + BEGIN.length();
        String keys = document.substring(begin, document.indexOf(END, begin));
        assertEquals(
                CommandRun.of("config", "keys").out().strip(),
                keys.strip(),
                "replace the tables with the output of: scripts/dbfs config keys");
    }
}
