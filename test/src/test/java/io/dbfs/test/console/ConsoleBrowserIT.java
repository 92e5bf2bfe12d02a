package io.dbfs.test.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The web console as people use it: in Chromium, with a system of real processes. */
@Tag("browser")
@Timeout(1800)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ConsoleBrowserIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Path PICTURES = Path.of("target", "console");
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

    @TempDir
    private static Path directory;

    private static Deployment system;
    private static String token;

    @TempDir
    private Path profile;

    private Browser browser;

    @BeforeAll
    static void start() throws IOException {
        system = Deployment.start(directory, 1, 3);
        token = system.token("token", "create", "--role", "admin", "--uses", "100");
        Shell.run(
                system.mount(),
                "head -c 20000000 /dev/urandom >report.txt; mkdir -p projects/2026; echo a >projects/a");
    }

    @AfterAll
    static void stop() {
        system.close();
    }

    @BeforeEach
    void open() throws IOException {
        browser = new Browser(profile);
        browser.resize(1280, 800, false);
        browser.open("https://" + system.console() + "/");
        logIn(token);
    }

    @AfterEach
    void close() {
        browser.photograph(PICTURES.resolve("last.png"));
        List<String> foreign = browser.addresses().stream()
                .filter(address -> !address.startsWith("https://" + system.console() + "/")
                        && !address.startsWith("blob:https://" + system.console() + "/")
                        && !address.startsWith("about:"))
                .toList();
        browser.close();
        assertEquals(List.of(), foreign);
    }

    private void logIn(String secret) {
        browser.type("#token", secret);
        browser.enter();
        browser.await("!document.querySelector('#bar').hidden");
    }

    private void show(String page) {
        // At a person's pace: the stream of a closed page counts against the server's limit for some seconds.
        browser.evaluate("new Promise((resolve) => setTimeout(resolve, 500))");
        browser.evaluate("location.hash = '#" + page + "'");
    }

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
    void largeDirectoriesAndNamesOfAnyBytesAreShown() {
        // In batches: on a busy host, all together take longer than a command may.
        for (int first = 1; first <= 10_000; first += 1000) {
            Shell.run(
                    system.mount(),
                    "mkdir -p many; python3 -c 'import os\nfor i in range(%d, %d): os.mknod(f\"many/file {i}\")'"
                            .formatted(first, first + 1000));
        }
        browser.photograph(PICTURES.resolve("overview-busy.png"));
        Shell.run(
                system.mount(),
                "mkdir odd; cd odd;"
                        + " touch \"$(printf 'bytes \\377\\001')\" \"$(printf 'two\\nlines')\" '<img src=x onerror=alert(1)>'"
                        + " '%41 &?#' \"quotes '\\\"\" 'é ü 漢字'; mkdir \"$(printf 'in \\376')\"; echo text >\"$(printf 'in \\376')/file\"");
        show("files/many");
        browser.awaitText("10,000 entries");
        browser.awaitText("file 200");
        browser.evaluate("scrollTo(0, document.body.scrollHeight)");
        browser.awaitText("file 300");
        show("files/odd");
        for (String name : List.of(
                "bytes \\xff", "two\nlines", "<img src=x onerror=alert(1)>", "%41 &?#", "quotes '\"", "é ü 漢字")) {
            browser.awaitText(name);
        }
        browser.photograph(PICTURES.resolve("names.png"));
        browser.press("in \\xfe");
        browser.awaitText("file");
        browser.press("Download file");
        Await.until(
                "the file is stored",
                TIMEOUT,
                () -> Files.readString(browser.downloads().resolve("file")).equals("text\n"));
        assertEquals(List.of(), browser.takeProblems());
    }

    @Test
    void aFileIsFoundTaggedAndExplained() {
        show("files");
        browser.type("main input[type=search]", "repor");
        browser.await(
                "[...document.querySelectorAll('button.name')].some((file) => file.textContent === '/report.txt')");
        browser.press("Details of report.txt");
        browser.type("dialog .tags input", "status");
        browser.type("dialog .tags input + input", "final");
        browser.enter();
        browser.awaitText("status: final");
        browser.awaitText("unreadable if these hosts fail");
        browser.photograph(PICTURES.resolve("details.png"));
        assertEquals("final", Shell.run(system.mount(), "getfattr --only-values -n user.tag.status report.txt"));
        assertEquals(List.of(), browser.takeProblems());
    }

    @Test
    void usersSeeTheirFilesAlone() {
        DbfsCommand.Result added = DbfsCommand.runSecured(
                directory.resolve("security"),
                "user",
                "add",
                "alice",
                "--uid",
                "1000",
                "--gid",
                "1000",
                "--supernodes",
                String.join(",", system.supernodeAddresses()));
        assertEquals(0, added.status(), added::err);
        browser.press("Log out");
        logIn(system.token("user", "token", "alice"));
        browser.awaitText("report.txt");
        assertEquals(
                "2",
                browser.evaluate("[...document.querySelectorAll('#pages a')].filter((link) => !link.hidden).length"));
        show("nodes");
        browser.awaitText("report.txt");
        browser.press("New directory");
        browser.type("#question-input", "forbidden");
        browser.enter();
        Await.until(
                "the action is audited",
                TIMEOUT,
                () -> Files.readAllLines(directory.resolve("security/supernode/console-audit.log")).stream()
                        .anyMatch(line -> line.contains("client/token-") && line.contains("/forbidden")));
        assertEquals("403", browser.evaluate("fetch('/api/status').then((reply) => reply.status)"));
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

    @Test
    void spaceIsShownAndAQuotaStopsAnUpload() throws IOException {
        Shell.run(system.mount(), "mkdir -p limited/inner; head -c 1000000 /dev/urandom >limited/inner/f");
        show("space");
        browser.press("limited");
        browser.awaitText("inner");
        browser.awaitText("977 KiB");
        browser.press("Set the quota of /limited");
        browser.type("dialog input[name=bytes]", "1M");
        browser.enter();
        browser.awaitText("nearly full");
        browser.photograph(PICTURES.resolve("space.png"));
        show("space/users");
        browser.awaitText("user " + System.getProperty("user.name"));
        show("files/limited");
        browser.awaitText("inner");
        browser.choose(Files.write(profile.resolve("too-large"), new byte[100_000]));
        browser.awaitText("/limited/too-large: the quota of /limited would be exceeded");
        show("space/quotas/other");
        browser.awaitText("No quota matches the filter.");
        show("space/quotas");
        browser.awaitText("1 quota is at least 90% full.");
        browser.press("New quota");
        browser.type("dialog input[name=subject]", "/limited/inner");
        browser.type("dialog input[name=inodes]", "many");
        browser.enter();
        browser.awaitText("inodes: many (expected: a number above 0, or unlimited)");
        browser.photograph(PICTURES.resolve("quotas.png"));
        browser.press("Cancel");
        browser.press("Remove the quota of /limited");
        browser.enter();
        browser.awaitText("There are no quotas.");
        show("security/audit");
        browser.awaitText("quotas: remove");
    }

    @Test
    void aLongListOfSnapshotsIsShownInPartsAndFiltered() {
        show("files");
        browser.awaitText("report.txt");
        browser.evaluate("""
                import('/versions.js').then(({ snapshotTable }) => {
                  const list = snapshotTable(['Snapshot'], (snapshot) => [snapshot.name]);
                  list.show(Array.from({ length: 1000 }, (_, index) => ({ name: `snap-${index}`, time: '2026-01-01T00:00:00Z' })));
                  document.querySelector('main').replaceChildren(list.box);
                })""");
        browser.await("document.querySelectorAll('tbody tr').length === 100");
        browser.press("Show more");
        browser.awaitText("Showing the newest 200 of 1,000.");
        browser.type("main input[type=search]", "snap-999");
        browser.await("document.querySelector('tbody').innerText.trim() === 'snap-999'");
    }

    /** Chromium reports every refused request, including those that a page expects. */
    private List<String> problemsOtherThan(String status) {
        return browser.takeProblems().stream()
                .filter(problem -> !problem.contains(status))
                .toList();
    }

    @Test
    void filesAreBrowsedAndRestoredFromASnapshot() {
        Shell.run(system.mount(), "mkdir -p site/images; cd site; echo old >'<b>%41'; echo logo >images/logo");
        DbfsCommand.Result created = system.dbfs("snapshot", "create", "monday");
        assertEquals(0, created.status(), created::err);
        Shell.run(system.mount(), "cd site; echo newer >'<b>%41'; rm -r images; sync .");
        show("files/site");
        browser.awaitText("<b>%41");
        browser.press("Choose a snapshot");
        browser.awaitText("monday");
        browser.photograph(PICTURES.resolve("snapshot-choice.png"));
        browser.press("monday");
        browser.awaitText("Snapshot monday (read-only)");
        assertEquals("true", browser.evaluate("!document.body.innerText.includes('New directory')"));
        browser.press("Download <b>%41");
        Await.until(
                "the old contents are stored",
                TIMEOUT,
                () -> Shell.run(browser.downloads(), "cat ./*%41").equals("old\n"));

        browser.press("Restore images");
        browser.type("#question-input", "/site/images.old");
        browser.enter();
        browser.awaitText("1 file, 1 directory, 5 B, done");
        assertEquals("logo\n", Shell.run(system.mount(), "cat site/images.old/logo"));
        browser.press("Restore deleted files");
        browser.awaitText("Existing files are not changed.");
        browser.enter();
        awaitTransfers(3);
        browser.photograph(PICTURES.resolve("snapshot-files.png"));
        assertEquals("logo\nnewer\n", Shell.run(system.mount(), "cat site/images/logo 'site/<b>%41'"));

        browser.press("Back to the live files");
        browser.awaitText("New directory");
        browser.press("Details of <b>%41");
        browser.press("Versions");
        browser.awaitText("(current)");
        browser.evaluate(
                "[...document.querySelectorAll('dialog[open] td')].find((cell) => cell.innerText === 'monday').append('-before-the-upgrade-2026-12-28-220000')");
        assertNotClipped("dialog[open]", "versions", 600, 1366);
        browser.press("Restore the version of monday");
        browser.awaitText("to this path");
        browser.enter();
        browser.awaitText("exists. Replace it?");
        browser.enter();
        awaitTransfers(4);
        assertEquals("old\n", Shell.run(system.mount(), "cat 'site/<b>%41'"));
        assertEquals(List.of(), problemsOtherThan("404 (Not Found)"));
    }

    /** Checks that the tables in an element need no horizontal scrolling in windows of these widths. */
    private void assertNotClipped(String selector, String picture, int... widths) {
        for (int width : widths) {
            browser.resize(width, 768, false);
            browser.await("innerWidth === " + width);
            browser.photograph(PICTURES.resolve(picture + "-" + width + ".png"));
            assertEquals(
                    "0",
                    browser.evaluate("Math.max(...[...document.querySelectorAll('" + selector
                            + " .scroll')].map((box) => box.scrollWidth - box.clientWidth))"),
                    "hidden pixels at a width of " + width);
        }
    }

    private void awaitTransfers(int count) {
        browser.await("document.querySelector('.transfers').innerText.match(/, done/g).length === " + count);
    }

    /** The process that serves the page is the whole supernode here, so nothing works meanwhile. Last: a drain would copy its file. */
    @Test
    @Order(Integer.MAX_VALUE)
    void anUploadSurvivesTheDeathOfItsServer() throws IOException {
        Path large = profile.resolve("large");
        Shell.run(profile, "openssl rand -out large $((1 << 30))");
        show("files");
        browser.awaitText("report.txt");
        browser.choose(large);
        awaitProgress(0, 50);
        ServerProcess server = system.leadingSupernode();
        server.kill();
        browser.awaitText("is not responding");
        browser.photograph(PICTURES.resolve("interrupted.png"));
        server.start();
        browser.await("!document.querySelector('#login').hidden");
        logIn(token);
        show("files");
        awaitProgress(50, 100);
        browser.awaitText("1.0 GiB, done");
        browser.photograph(PICTURES.resolve("upload.png"));
        assertTrue(Shell.run(system.mount(), "cmp large '" + large + "' && echo same")
                .contains("same"));
        Files.delete(large);
    }

    /** The deadline is for each step, so a slow host passes and a stalled upload fails. */
    private void awaitProgress(int fromPercent, int toPercent) {
        for (int percent = fromPercent; percent <= toPercent; percent += 5) {
            browser.await("document.querySelector('progress')?.value * 100 >= " + percent);
        }
    }
}
