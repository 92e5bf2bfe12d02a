package io.dbfs.test.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts a system of real processes for each class, and logs in to its console with Chromium for each test. */
@Timeout(1800)
abstract class BrowserFixture {
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    static final Path PICTURES = Path.of("target", "console");

    @TempDir
    static Path directory;

    static Deployment system;
    static String token;

    @TempDir
    Path profile;

    Browser browser;

    @BeforeAll
    static void start() throws IOException {
        system = Deployment.startWithSettings(
                directory, 3, node -> "host: " + node + "\ndisk_class: " + (node.equals("main3") ? "hdd" : "ssd"));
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

    void logIn(String secret) {
        browser.type("#token", secret);
        browser.enter();
        browser.await("!document.querySelector('#bar').hidden");
    }

    void show(String page) {
        // At a person's pace: the stream of a closed page counts against the server's limit for some seconds.
        browser.evaluate("new Promise((resolve) => setTimeout(resolve, 500))");
        browser.evaluate("location.hash = '#" + page + "'");
    }

    /** Chromium reports every refused request, including those that a page expects. */
    List<String> problemsOtherThan(String status) {
        return browser.takeProblems().stream()
                .filter(problem -> !problem.contains(status))
                .toList();
    }

    /** Checks that the tables in an element need no horizontal scrolling in windows of these widths. */
    void assertNotClipped(String selector, String picture, int... widths) {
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
}
