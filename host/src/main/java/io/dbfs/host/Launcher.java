package io.dbfs.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The command that starts this program, for messages with instructions. */
public final class Launcher {
    private static final String NAME = "dbfs";

    private Launcher() {}

    /** {@code dbfs} if the PATH leads to this program, otherwise its path. */
    public static String command() {
        return command(
                Optional.ofNullable(System.getProperty("dbfs.launcher")),
                Optional.ofNullable(System.getenv("PATH")).orElse(""));
    }

    public static String command(Optional<String> launcher, String searched) {
        if (launcher.isEmpty()) {
            return NAME;
        }
        Path own = Path.of(launcher.get());
        boolean found = Stream.of(searched.split(":", -1))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, NAME))
                .filter(Files::isExecutable)
                .findFirst()
                .map(first -> isSame(first, own))
                .orElse(false);
        return found ? NAME : own.toString();
    }

    private static boolean isSame(Path first, Path own) {
        try {
            return Files.isSameFile(first, own);
        } catch (IOException unreadable) {
            return false;
        }
    }
}
