package io.dbfs.cli.base;

import io.dbfs.common.Progress;
import io.dbfs.common.TimeSource;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The base of all commands. A verb overrides {@link #run}. A noun has a {@code @Command} method for each of its subcommands, and overrides
 * {@link #run} only if it can be used alone. Both get a client from a {@link SystemChoice} mixin, and print results through an {@link Output} mixin.
 */
public abstract class BaseCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    private int exitStatus;

    @Override
    public final Integer call() throws IOException {
        run();
        return exitStatus;
    }

    /** Does the work of the command. A failure is an exception, which is reported in one line. */
    protected void run() throws IOException {
        String names = String.join(", ", spec.subcommands().keySet()).replaceFirst(", (?=[^,]*$)", " or ");
        throw invalid("a command is missing: " + names);
    }

    /** Sets the exit status of a command that has nothing to report on standard error. */
    protected final void exitWith(int status) {
        exitStatus = status;
    }

    /** Returns a usage error that refers to the help of this command. */
    protected final ParameterException invalid(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    protected final CommandSpec spec() {
        return spec;
    }

    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Shows the progress of long steps on standard error, if that is a terminal. */
    protected final Progress progress() {
        return (unit, expected) ->
                new ItemProgress(unit, expected, TerminalLine.onStandardError(err()), TimeSource.SYSTEM);
    }

    /** Returns whether {@code --verbose} was given. */
    protected final boolean verbose() {
        return CommonOptions.isVerbose(spec);
    }
}
