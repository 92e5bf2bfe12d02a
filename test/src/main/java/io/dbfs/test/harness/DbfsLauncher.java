package io.dbfs.test.harness;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** How {@code dbfs} is run. Tests start small JVMs on their class path; benchmarks use the script that users run. */
public interface DbfsLauncher {
    ProcessBuilder command(List<String> arguments);

    /** Returns a launcher that runs this script. */
    static DbfsLauncher of(Path script) {
        return arguments -> new ProcessBuilder(
                Stream.concat(Stream.of(script.toString()), arguments.stream()).toList());
    }

    /** Returns a launcher that also sets this environment variable. */
    default DbfsLauncher with(String variable, String value) {
        return arguments -> {
            ProcessBuilder command = command(arguments);
            command.environment().put(variable, value);
            return command;
        };
    }
}
