package io.dbfs.cli.base;

import io.dbfs.common.CommandFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Option;

/** The option {@code --yes}, and the question that it answers. */
public final class Confirmation {
    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean yes;

    /** Whether no question is needed. */
    public boolean isGiven() {
        return yes;
    }

    /**
     * Asks whether to continue despite a consequence.
     *
     * @throws CommandFailure if the answer is not yes, or there is no terminal to ask on
     */
    public void require(String consequence, PrintWriter err) throws IOException {
        if (yes) {
            return;
        }
        if (!Terminal.isInteractive()) {
            throw CommandFailure.failed(consequence + "; there is no terminal to ask on, so confirm with --yes");
        }
        err.print(consequence + ". Continue? [y/N] ");
        err.flush();
        String answer = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        if (answer == null || !answer.strip().matches("(?i)y|yes")) {
            throw CommandFailure.failed("not confirmed; nothing was changed");
        }
    }
}
