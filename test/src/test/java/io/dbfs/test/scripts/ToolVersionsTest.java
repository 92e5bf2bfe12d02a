package io.dbfs.test.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.test.harness.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the scripts treat a Java, a Maven or a Node.js that is too old. */
final class ToolVersionsTest {
    private static final Path LIB = Path.of("").toAbsolutePath().resolveSibling("scripts/lib");

    @TempDir
    Path directory;

    @Test
    void anOldJavaHomeIsIgnored() {
        assertEquals("new\n", run("""
                fake old/bin/java ''; echo 'JAVA_VERSION="21.0.9"' >old/release
                fake new/bin/java ''; echo 'JAVA_VERSION="25"' >new/release
                JAVA_HOME=$PWD/old PATH=$PWD/new/bin:$PATH
                find_java && basename "$JAVA_HOME"
                """));
    }

    @Test
    void aJavaThatTheDistributionLacksIsReportedInOneLine() {
        assertEquals(
                "dbfs: Java 999 or newer was not found; install openjdk-999-jre-headless (Debian 13 or newer), or install"
                        + " Eclipse Temurin 999 in /usr/lib/jvm\n1\n",
                run("""
                        fake bin/apt-cache 'exit 100'; fake bin/apt-get ''
                        java_oldest=999
                        (require_java) 2>&1 || echo $?
                        """));
    }

    @Test
    void aSupportedMavenIsUsed() {
        assertEquals("3.10.0\n", run("""
                fake bin/mvn 'echo Apache Maven 3.10.0'
                require_maven && maven_version
                """));
    }

    @Test
    void anOldMavenFetchesASupportedOneOnce() {
        assertEquals("dbfs: fetching Maven 3.10.9\n3.10.9\n3.10.9\n", run("""
                maven_fetched=3.10.9
                fake apache-maven-3.10.9/bin/mvn 'echo Apache Maven 3.10.9'
                fake bin/mvn "echo Apache Maven 3.9.16; [ \\$2 = --version ] || tar czf maven.tar.gz -C '$PWD' apache-maven-3.10.9"
                for _ in 1 2; do (require_maven 2>&1 && maven_version); done
                """));
    }

    @Test
    void anOldNodeIsRefused() {
        assertEquals(
                "dbfs: Node.js 26 or newer was not found; install it with npm, and put both on the PATH\n1\n",
                run("""
                        fake bin/node 'echo 20.19.2'; fake bin/npm ''
                        (require_node) 2>&1 || echo $?
                        """));
    }

    private String run(String commands) {
        return Shell.run(directory, """
                fake() { mkdir -p "${1%%/*}"; printf '#!/bin/sh\\n%%s\\n' "$2" >"$1"; chmod +x "$1"; }
                root=$PWD PATH=$PWD/bin:$PATH XDG_CACHE_HOME=$PWD/cache
                . '%1$s/packages.sh'
                . '%1$s/build-tools.sh'
                """.formatted(LIB) + commands);
    }
}
