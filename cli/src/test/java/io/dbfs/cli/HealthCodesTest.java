package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.health.HealthCode;
import io.dbfs.proto.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The documents have the same health codes as the program. */
class HealthCodesTest {
    private static final String BEGIN = "<!-- health codes, as in HealthCode -->\n";
    private static final String END = "<!-- end of health codes -->";

    @Test
    void theDocumentHasEveryCodeAsTheProgramHasIt() throws IOException {
        String document = Files.readString(Path.of("..", "docs", "troubleshooting.md"));
        int begin = document.indexOf(BEGIN) + BEGIN.length();
        assertEquals(
                "| code | severity | what is wrong | what to do |\n|---|---|---|---|\n"
                        + Arrays.stream(HealthCode.values())
                                .map(HealthCodesTest::row)
                                .collect(Collectors.joining("\n")),
                document.substring(begin, document.indexOf(END, begin)).strip());
    }

    private static String row(HealthCode code) {
        String severity = code.severity() == Severity.SEVERITY_ERROR ? "error" : "warning";
        return "| `" + code + "` | " + severity + " | " + code.meaning() + " | " + code.remedy() + " |";
    }
}
