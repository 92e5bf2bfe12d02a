package io.dbfs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The failures of a command with several operands. */
final class OutcomesTest {
    @Test
    void eachFailureNamesItsFileOnce() {
        List<String> lines = new ArrayList<>();
        Outcomes outcomes = new Outcomes(lines::add);
        for (String description : List.of("no permission", "/a: no permission")) {
            outcomes.count(Outcomes.naming("/a", () -> {
                throw Status.PERMISSION_DENIED.withDescription(description).asRuntimeException();
            }));
        }
        assertEquals(
                List.of("dbfs: /a: permission denied: no permission", "dbfs: permission denied: /a: no permission"),
                lines);
    }
}
