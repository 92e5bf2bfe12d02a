package io.dbfs.test.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console of a supernode whose three processes share a host, so that only one of them gets the default port. */
@Tag("browser")
@Timeout(600)
final class ConsoleFailoverIT {
    @Test
    void theAuditPageShowsTheLogsOfAllProcesses(@TempDir Path directory, @TempDir Path profile) throws IOException {
        try (Deployment system = Deployment.start(directory, 3, 3);
                Browser browser = new Browser(profile)) {

            ServerProcess leader = system.leadingSupernode();
            leader.kill();
            DbfsCommand.Result link = system.dbfs("console", "--json");
            assertEquals(0, link.status(), link::err);
            browser.resize(1280, 800, false);
            browser.open(JsonParser.parseString(link.out())
                    .getAsJsonObject()
                    .get("link")
                    .getAsString());
            browser.await("!document.querySelector('#bar').hidden");
            browser.evaluate("location.hash = '#security/audit'");
            browser.awaitText("create console link");
            browser.awaitText("cannot be read");
            // The processes share one directory for their logs, so only the column of the process tells their entries
            // apart.
            String processes =
                    "new Set([...document.querySelectorAll('tbody tr')].map((row) => row.children[1].innerText)).size";
            browser.await(processes + " === 2");
            leader.start();
            browser.await(processes + " === 3");
            browser.await("!document.body.innerText.includes('cannot be read')");
        }
    }
}
