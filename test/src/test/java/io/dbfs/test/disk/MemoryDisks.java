package io.dbfs.test.disk;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Directories on disks of their own, served by a process of its own, which can lose power. Used by one thread. */
public final class MemoryDisks implements FaultyDisks, AutoCloseable {
    private static final int HEAP_MEGABYTES = 3072;
    private static final int CLOSE_SECONDS = 60;

    private final Path parent;
    private final Process process;
    private final BufferedReader answers;
    private final BufferedWriter commands;

    private MemoryDisks(Path parent, Process process) {
        this.parent = parent;
        this.process = process;
        this.answers = process.inputReader();
        this.commands = process.outputWriter();
    }

    /** Mounts an empty journaled disk on each of the named directories below {@code parent}. */
    public static MemoryDisks mount(Path parent, long seed, List<String> names) throws IOException {
        return mount(parent, seed, names, NameDurability.JOURNALED);
    }

    /** Mounts an empty disk on each of the named directories below {@code parent}. */
    public static MemoryDisks mount(Path parent, long seed, List<String> names, NameDurability durability)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Xmx" + HEAP_MEGABYTES + "m",
                "-cp",
                System.getProperty("java.class.path"),
                DiskProgram.class.getName(),
                Long.toString(seed),
                durability.name()));
        for (String name : names) {
            command.add(Files.createDirectories(parent.resolve(name)).toString());
        }
        Process process = new ProcessBuilder(command)
                .redirectError(parent.resolve("disks.log").toFile())
                .start();
        MemoryDisks disks = new MemoryDisks(parent, process);
        try {
            disks.awaitAnswer();
        } catch (AssertionError failure) {
            disks.close();
            throw failure;
        }
        return disks;
    }

    /** Takes away what was not synced. No process may use the disk. */
    @Override
    public void losePower(String name) {
        ask("lose", name);
    }

    /** Changes what the disk does with writes. */
    @Override
    public void become(DiskState state, String name) {
        ask(state.name().toLowerCase(Locale.ROOT), name);
    }

    /** See {@link ImageRecorder#beginPhase}. */
    int recordImages(String name) {
        return Integer.parseInt(ask("record", name));
    }

    private String ask(String command, String name) {
        try {
            commands.write(command + " " + parent.resolve(name) + "\n");
            commands.flush();
            return awaitAnswer();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The process also logs to its standard output. */
    private String awaitAnswer() throws IOException {
        String line = answers.readLine();
        while (line != null && !line.matches("ok( [0-9]+)?")) {
            line = answers.readLine();
        }
        if (line == null) {
            throw new AssertionError("the disks have ended: " + Files.readString(parent.resolve("disks.log")));
        }
        return line.substring("ok".length()).strip();
    }

    @Override
    public void close() {
        try {
            commands.close();
            if (!process.waitFor(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            process.destroyForcibly();
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
