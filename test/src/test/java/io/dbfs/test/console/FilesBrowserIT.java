package io.dbfs.test.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The console's pages for files, their versions and their space. */
@Tag("browser")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class FilesBrowserIT extends BrowserFixture {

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
    void encodedDataIsShownWithTheFailuresThatItSurvives() {
        // A background commit can end a chunk after any write. Writes of this size keep every chunk free of padding.
        Shell.run(
                system.mount(),
                "mkdir cold; dd if=/dev/urandom of=cold/archive bs=1M count=8 iflag=fullblock conv=fsync status=none");
        DbfsCommand.Result set = system.dbfs("policy set /cold --erasure 2+1 --after 1s --recursive".split(" "));
        assertEquals(0, set.status(), set::err);
        show("nodes");
        browser.await("/2\\+1\\t[1-8]\\t8\\.0 MiB\\t12\\.0 MiB\\t1\\t1/.test(document.body.innerText)");
        browser.photograph(PICTURES.resolve("encoded.png"));
        show("files/cold");
        browser.press("Details of archive");
        browser.awaitText("as 2+1 shards");
        browser.awaitText("Survives the loss of any one host");
        browser.photograph(PICTURES.resolve("encoded-file.png"));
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

    private void awaitTransfers(int count) {
        browser.await("document.querySelector('.transfers').innerText.match(/, done/g).length === " + count);
    }

    /** The process that serves the page is the whole supernode here, so nothing works meanwhile. It runs last because it restarts that process. */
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
