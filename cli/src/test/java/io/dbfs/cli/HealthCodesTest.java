package io.dbfs.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.HealthCode;
import io.dbfs.proto.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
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

    @Test
    void remediesNameTheirSubject() {
        Map.of(
                        HealthCode.NODE_STOPPED.remedyFor("node NAME-1"),
                        "dbfs node maintenance NAME-1 --for 1h",
                        HealthCode.SUPERNODE_SILENT.remedyFor("supernode b:7400"),
                        "dbfs supernode remove b:7400",
                        HealthCode.CLUSTER_FAILED_OVER.remedyFor("cluster main"),
                        "dbfs cluster recover main",
                        HealthCode.CERTIFICATE_NOT_RENEWED.remedyFor("admin/alice"),
                        "dbfs cert revoke admin/alice",
                        HealthCode.MOUNT_MISSING.remedyFor("mount web3:/mnt/a $1"),
                        "`mount '/mnt/a $1'` there; if the host is retired, run: dbfs health forget web3")
                .forEach((remedy, command) -> assertTrue(remedy.endsWith(command), remedy));
    }
}
