package io.dbfs.test.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.dbfs.test.harness.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts that build the class archives in an installation whose JVM is a shell script. */
final class ClassArchiveTest {
    private static final Path LIB = Path.of("").toAbsolutePath().resolveSibling("scripts/lib");

    @TempDir
    private Path directory;

    @BeforeEach
    void install() throws IOException {
        assumeTrue(Files.isWritable(Path.of("/dev/fuse")), "FUSE is not available");
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=25\n");
        Path bin = Files.createDirectory(directory.resolve("bin"));
        Files.writeString(bin.resolve("java"), """
                #!/bin/bash
                echo "$@" >>"$JAVA_HOME/calls"
                [[ $* =~ (ArchiveClassesAtExit|DumpLoadedClassList|SharedArchiveFile)=([^ ]*) ]] || exit 0
                output=${BASH_REMATCH[2]}
                case $* in
                  *' up '*)
                    eval "$ON_START"
                    trap 'eval "$ON_STOP"; echo daemons >"$output"; exit' TERM
                    mkdir "$DBFS_RUN"
                    touch "$DBFS_RUN/record.json" "$JAVA_HOME/mounted"
                    while sleep 0.05; do :; done
                    ;;
                  *-Xshare:dump*) eval "$ON_DUMP"; echo linked >"$output" ;;
                  *) eval "$ON_COMMAND"; echo small >"$output" ;;
                esac
                """);
        Files.writeString(bin.resolve("grep"), """
                #!/bin/bash
                [[ $* == */proc/self/mounts ]] || exec /bin/grep "$@"
                test -e "$JAVA_HOME/mounted"
                """);
        Files.writeString(bin.resolve("stat"), """
                #!/bin/bash
                [[ -n $FREE_MIB && $1 == -f ]] || exec /usr/bin/stat "$@"
                echo "$FREE_MIB 1048576"
                """);
        Files.writeString(bin.resolve("timeout"), """
                #!/bin/bash
                [[ $ON_DUMP != *sleep* || $* != *-Xshare:dump* ]] || set -- "${@/#120/0.1}"
                if [[ -n $ON_STOP && $2 == tail ]]; then
                  /usr/bin/timeout 60 sh -c 'until [ -e "$JAVA_HOME/stopping" ]; do sleep 0.05; done'
                  exit 124
                fi
                exec /usr/bin/timeout "$@"
                """);
        Shell.run(
                directory,
                "chmod +x bin/*; mkdir -p scripts/lib; cp '%s'/{archive-*,*.sh} scripts/lib/".formatted(LIB));
    }

    /** The archive is built in the background while the first real server starts. */
    @Test
    void theTemporarySystemLeavesThePortsOfOtherSystemsFree() {
        build("");

        String call = Shell.run(directory, "grep ' up ' calls");
        assertTrue(call.contains(" --console off") && call.contains(" -Ddbfs.temporary=true "), call);
    }

    @Test
    void theArchivesOfAnotherJavaAreReplacedAndEachArchiveIsWrittenOnce() {
        Shell.run(directory, "echo old | tee commands-1.jsa daemons-1.jsa");

        assertEquals("status 0\nlinked\ndaemons\n", build(""));
        assertEquals("1\n", Shell.run(directory, "grep -c ArchiveClassesAtExit calls"));
    }

    @Test
    void aFailedArchiveOfCommandsIsReportedAndReplacedByTheSmallerOne() {
        assertEquals("""
                dbfs: the class archive of commands was not written: no space
                status 1
                small
                daemons
                """, build("ON_DUMP='echo no space; exit 1'"));
    }

    @Test
    void theNextRunRepeatsAFailedArchiveOfCommandsUntilItSucceeds() {
        build("ON_DUMP='exit 1'");

        assertEquals("status 0\nlinked\ndaemons\n", build(""));
        assertEquals("status 0\nlinked\ndaemons\n", build("ON_START='exit 1'"));
    }

    @Test
    void aJvmThatHangsIsKilled() {
        assertEquals("""
                dbfs: the class archive of commands was not written: \
                the JVM was killed, either for lack of memory or at its time limit of 120 seconds
                status 1
                small
                daemons
                """, build("ON_DUMP='exec sleep 20'"));
    }

    @Test
    void aSystemThatDoesNotStartIsReported() {
        assertEquals("""
                dbfs: the system for the class archives has failed: no memory
                status 1
                small
                """, build("ON_START='echo no memory; exit 1'"));
    }

    @Test
    void aSystemThatHangsIsKilled() {
        assertEquals("""
                dbfs: the system for the class archives has failed: \
                the JVM was killed, either for lack of memory or at its time limit of 360 seconds
                status 1
                small
                """, build("ON_STOP='touch $JAVA_HOME/stopping; exec sleep 20'"));
    }

    @Test
    void aMissingArchiveOfCommandsIsReported() {
        Shell.run(directory, "echo daemons >daemons-.jsa");

        assertEquals("""
                dbfs: the class archive of commands was not written: no space
                status 1
                daemons
                """, build("ON_COMMAND='echo starting; echo no space; exit 1'"));
    }

    @Test
    void aKilledJvmLeavesNoSmallerArchive() {
        Shell.run(directory, "echo daemons >daemons-.jsa");

        assertEquals("""
                dbfs: the class archive of commands was not written: \
                the JVM was killed, either for lack of memory or at its time limit of 120 seconds
                status 1
                daemons
                """, build("ON_COMMAND='echo partial >$output; exit 137'"));
    }

    @Test
    void aFullFilesystemIsReportedAndCommandsDoNotTryAgain() throws IOException {
        assertEquals(
                "dbfs: %1$s: the class archives need 200 MiB of free space; free it and run %1$s/scripts/lib/archive-classes\nstatus 1\n"
                        .formatted(directory.toRealPath()),
                build("FREE_MIB=199"));

        assertEquals("", startCommand(39));
        assertFalse(Files.exists(directory.resolve("calls")));
    }

    @Test
    void aCommandOnAnAlmostFullFilesystemReplacesTheArchiveOfAnotherJava() {
        Shell.run(directory, "echo old >commands-1.jsa");
        assertEquals("", startCommand(39));

        assertEquals("small\n", startCommand(199));
    }

    /** Chooses the archive as the launcher does for a command, and returns the contents of the archives. */
    private String startCommand(int freeMib) {
        return Shell.run(directory, """
                export FREE_MIB=%d JAVA_HOME=$PWD PATH=$PWD/bin:$PATH root=$PWD build=$PWD
                bash -ec '. scripts/lib/packages.sh; . scripts/lib/jvm.sh; share_classes tool dbfs.jar'
                for archive in *.jsa; do test ! -e "$archive" || cat "$archive"; done
                """.formatted(freeMib));
    }

    /** Returns the errors, the exit status and the contents of the archives. */
    private String build(String variables) {
        return Shell.run(directory, """
                status=0
                %s JAVA_HOME=$PWD PATH=$PWD/bin:$PATH scripts/lib/archive-classes 2>errors || status=$?
                sed '/building the class archives/d' errors
                echo "status $status"
                for archive in *.jsa; do test ! -e "$archive" || cat "$archive"; done
                """.formatted(variables));
    }
}
