package io.dbfs.test.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;
import io.dbfs.test.backup.BackupSite;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's login, and its pages for monitoring and administration. */
@Tag("browser")
final class ConsoleBrowserIT extends BrowserFixture {
    /** What each page shows once it has its data. */
    private static final Map<String, String> PAGES = Map.of(
            "overview", "leader",
            "nodes", "Cluster main",
            "mounts", "healthy",
            "mounts/locks", "exclusive",
            "files", "report.txt",
            "tasks", "No queued tasks.",
            "slow", "No operation has been waiting for more than a second.",
            "changes", "/report.txt",
            "security", " of 100",
            "security/audit", "create token");

    @Test
    void eachPageShowsItsData() throws IOException {
        // The page of changes begins with the last minute.
        Process locking = new ProcessBuilder(
                        "flock", "report.txt", "sh", "-c", "while echo >>report.txt; do sleep 5; done")
                .directory(system.mount().toFile())
                .start();
        try {
            for (boolean dark : new boolean[] {false, true}) {
                browser.resize(1280, 800, dark);
                browser.reload();
                PAGES.forEach((page, text) -> {
                    show(page);
                    browser.awaitText(text);
                    browser.photograph(PICTURES.resolve(page.replace('/', '-') + (dark ? "-dark" : "") + ".png"));
                });
            }
            browser.resize(390, 800, false);
            for (String page : PAGES.keySet()) {
                show(page);
                browser.awaitText(PAGES.getOrDefault(page, ""));
                browser.await("document.documentElement.scrollWidth <= innerWidth");
                browser.photograph(PICTURES.resolve(page.replace('/', '-') + "-phone.png"));
            }
        } finally {
            locking.descendants().forEach(ProcessHandle::destroy);
            locking.destroy();
        }
        assertEquals(List.of(), browser.takeProblems());
    }

    private static String link(String... options) {
        List<String> arguments = new ArrayList<>(
                List.of("console", "--json", "--supernodes", String.join(",", system.supernodeAddresses())));
        arguments.addAll(List.of(options));
        DbfsCommand.Result result =
                DbfsCommand.runSecured(directory.resolve("security"), arguments.toArray(String[]::new));
        assertEquals(0, result.status(), result::err);
        return JsonParser.parseString(result.out())
                .getAsJsonObject()
                .get("link")
                .getAsString();
    }

    @Test
    void aReadOnlyLinkLogsInOnce() {
        browser.press("Log out");
        browser.await("!document.querySelector('#login').hidden");
        String link = link("--read-only");
        browser.open("about:blank");
        browser.open(link);
        browser.awaitText("(read-only)");
        assertEquals("true", browser.evaluate("!location.href.includes('DBFSC')"));
        show("files");
        browser.awaitText("report.txt");
        assertEquals("true", browser.evaluate("!document.body.innerText.includes('New directory')"));
        assertEquals(
                "403",
                browser.evaluate(
                        "import('/server.js').then((server) => server.order('files', 'make_directory', { path: '/no' })).catch((refusal) => refusal.status)"));
        browser.press("Log out");
        browser.await("!document.querySelector('#login').hidden");
        browser.evaluate("location.href = '" + link + "'");
        browser.awaitText("this link has been used");
    }

    @Test
    void theOverviewShowsWritesAndTheSpaceOfDf() {
        Await.until("writes appear apart from reads", TIMEOUT, () -> {
            Shell.run(system.mount(), "head -c 2000000 /dev/urandom | dd of=written conv=fsync status=none");
            return browser.evaluate(
                            "fetch('/api/history').then((reply) => reply.json()).then(({ recent }) => recent.some((row) => row[5] > row[4]))")
                    .equals("true");
        });
        browser.awaitText("for files, after replication");
        browser.await("/Used \\S+ MiB/.test(document.querySelector('figure[aria-label=Capacity]').innerText)");
        Await.until("df agrees, apart from other activity on the disk", TIMEOUT, () -> {
            double free = Double.parseDouble(browser.evaluate(
                    "fetch('/api/status').then((reply) => reply.json()).then((status) => status.free_bytes)"));
            return Math.abs(free / Files.getFileStore(system.mount()).getUsableSpace() - 1) < 0.01;
        });
        assertEquals(
                "Used space grew by 1.0 GiB per day in the last 24 h. At this rate, it is full in 10 d.",
                browser.evaluate(
                        "import('/activity.js').then(({ trend }) => trend({ month: [],"
                                + " day: [[0, 0, 0, 0, 0, 0, 0, 0]], recent: [[86400, 0, 0, 0, 0, 0, 2 ** 30, 10 * 2 ** 30]] }))"));
        browser.press("30 days");
        browser.photograph(PICTURES.resolve("overview-month.png"));
        show("files");
        browser.await("[...document.querySelectorAll('td')].some((cell) => cell.innerText === '"
                + System.getProperty("user.name") + "')");
        assertEquals(List.of(), browser.takeProblems());
    }

    @Test
    void aFindingHasItsCodeAndAppearsOnThePageOfItsNode() {
        ServerProcess node = system.followingNode();
        node.pause();
        try {
            browser.awaitText("NODE_SILENT");
            browser.photograph(PICTURES.resolve("overview-finding.png"));
        } finally {
            node.resume();
        }
        show("nodes");
        browser.press(node.name());
        browser.awaitText("resolved");
        browser.await("document.querySelectorAll('figure canvas').length === 6");
        browser.await("document.querySelector('figure[aria-label=CPU] strong').innerText.endsWith('%')");
        browser.photograph(PICTURES.resolve("node.png"));
        show("events");
        browser.awaitText("became the leader");
        browser.awaitText("NODE_SILENT");
        browser.evaluate("""
                import('/events.js').then(({ showEvents }) => showEvents(document.querySelector('main'), {
                  follow: (page, query, show) => show([{
                    time: '2026-12-28T22:00:00Z', subject: 'supernode storage-01.example.com:7400', severity: 'warning', code: 'KEY_ON_DATA_DISK',
                    text: '/etc/dbfs/security/supernode/storage.key is on the same disk as the data. '.repeat(2),
                  }]),
                }, () => true))""");
        assertNotClipped("main", "events", 1366, 1024);
        assertEquals(List.of(), browser.takeProblems());
    }

    @Test
    void theOverviewShowsTheLastContentBackupAndALaterFailure(@TempDir Path scratch) throws IOException {
        browser.awaitText("File contents have no backup");
        BackupSite site = new BackupSite(system, scratch);
        site.addTarget("vault", "--path /projects");
        try {
            String cells =
                    "[...document.querySelectorAll('tr')].find((row) => row.innerText.startsWith('vault'))?.children";
            browser.await(cells + "[2].innerText === 'none'");
            site.dbfs("backup run vault");
            Files.move(scratch.resolve("vault"), scratch.resolve("away"));
            site.fails("backup run vault", "there is no repository");
            browser.await(cells + "[3].innerText.includes('there is no repository')");
            browser.await(cells + "[2].innerText.endsWith(' ago')");
            assertNotClipped("main", "overview-backups", 1366, 1024);
            assertEquals(List.of(), browser.takeProblems());
        } finally {
            site.dbfs("backup target remove vault --yes");
        }
    }

    @Test
    void aNodeIsDrainedByKeyboard() {
        String name = system.followingNode().name();
        show("nodes");
        String row = "[...document.querySelectorAll('tr')].find((row) => row.innerText.startsWith('" + name + "'))";
        browser.await(row);
        browser.evaluate(row + ".querySelector('[aria-label=\"Drain " + name + "\"]').focus()");
        browser.enter();
        browser.await("document.querySelector('#question').open");
        browser.enter();
        browser.await("/drain/.test(" + row + ".children[1].innerText)");
        browser.press("Undo drain of " + name);
        browser.await(row + ".children[1].innerText === 'healthy'");
        assertEquals(List.of(), browser.takeProblems());
        show("security/audit");
        browser.awaitText("nodes: drain");
        browser.awaitText("admin/console-");
    }

    @Test
    void whoseLoginHasEndedIsAskedAgain() {
        browser.awaitText("leader");
        browser.deleteCookies();
        browser.await("!document.querySelector('#login').hidden");
        logIn(token);
        browser.awaitText("leader");
        assertEquals(List.of(), problemsOtherThan("401 (Unauthorized)"));
    }

    @Test
    void theSpaceOfEachDiskClassIsShown() {
        show("nodes");
        browser.await("/ssd: [1-9].* free of .*; hdd: .* free of /.test(document.querySelector('main').innerText)");
        assertEquals(List.of(), browser.takeProblems());
    }

    @Test
    void aSilentNodeIsShownWithinSeconds() {
        ServerProcess node = system.followingNode();
        show("nodes");
        String state = "[...document.querySelectorAll('tr')].find((row) => row.innerText.startsWith('" + node.name()
                + "')).children[1].innerText";
        browser.await(state + " === 'healthy'");
        long begin = System.nanoTime();
        node.pause();
        try {
            browser.await(state + " !== 'healthy'");
            System.out.println("a silent node was shown after "
                    + Duration.ofNanos(System.nanoTime() - begin).toMillis() + " ms");
            browser.photograph(PICTURES.resolve("nodes-silent.png"));
        } finally {
            node.resume();
        }
        browser.await(state + " === 'healthy'");
    }

    @Test
    void snapshotsAreTakenScheduledAndDeleted() {
        Shell.run(system.mount(), "head -c 9000000 /dev/urandom | dd of=held conv=fsync status=none");
        show("snapshots");
        browser.type("input[name=name]", "before-upgrade");
        browser.enter();
        browser.awaitText("before-upgrade");
        Shell.run(system.mount(), "rm held");
        browser.press("Take snapshot");
        browser.awaitText("snap-");

        browser.press("Edit schedule");
        browser.press("Add rule");
        browser.type("dialog .fields:last-child input[name=interval]", "often");
        browser.type("dialog .fields:last-child input[name=keep]", "4");
        browser.enter();
        browser.awaitText("interval: often (expected:");
        browser.photograph(PICTURES.resolve("snapshots-schedule.png"));
        browser.type("dialog .fields:last-child input[name=interval]", "7d");
        browser.enter();
        browser.awaitText("Every 7d, keep 4.");

        browser.press("Edit schedule");
        browser.press("Remove rule");
        browser.press("Save");
        browser.awaitText("No snapshots are scheduled.");

        show("overview");
        browser.await("/snapshots hold \\S+ MiB on all replicas/.test(document.body.innerText)");
        show("snapshots");
        browser.await("document.querySelectorAll('tbody input').length >= 2");
        browser.evaluate("document.querySelectorAll('tbody input').forEach((box) => box.click())");
        browser.photograph(PICTURES.resolve("snapshots.png"));
        browser.press("Delete selected (" + browser.evaluate("document.querySelectorAll('tbody input').length") + ")");
        browser.await("/This frees \\S+ MiB/.test(document.body.innerText)");
        browser.photograph(PICTURES.resolve("snapshots-delete.png"));
        browser.enter();
        browser.awaitText("There are no snapshots.");
        show("security/audit");
        browser.awaitText("snapshots: delete");
        assertEquals(List.of(), problemsOtherThan("400 (Bad Request)"));
    }
}
