package io.dbfs.cli;

import io.dbfs.cli.base.BaseCommand;
import java.util.Locale;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code dbfs completion}. */
@Command(
        name = "completion",
        description = {
            "Prints a shell completion script.",
            "To load it, run `source <(dbfs completion)` in bash, `source <(dbfs completion zsh)` in"
                    + " zsh, or `dbfs completion fish | source` in fish."
        },
        footer = "dbfs completion zsh")
final class CompletionCommand extends BaseCommand {
    /** Also handles the first completion, for which the shell has just loaded this file. */
    @SuppressWarnings("InlineFormatString") // The text is too long for its method.
    private static final String ZSH = """
            #compdef dbfs
            autoload -U +X bashcompinit && bashcompinit
            (( $+functions[compopt] )) || compopt() { true }
            %s
            [[ $funcstack[1] != _dbfs ]] || _bash_complete -o default -F _complete_dbfs
            """;

    /** A shell for which a completion script can be generated. */
    enum Shell {
        BASH,
        ZSH,
        FISH;

        /** Returns the spelling used on the command line. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(
            paramLabel = "SHELL",
            arity = "0..1",
            defaultValue = "bash",
            description = "The shell: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Shell shell;

    @Override
    protected void run() {
        out().println(script(spec().root(), shell));
    }

    static String script(CommandSpec root, Shell shell) {
        return switch (shell) {
            case BASH -> AutoComplete.bash("dbfs", root.commandLine());
            case ZSH -> ZSH.formatted(AutoComplete.bash("dbfs", root.commandLine()));
            case FISH -> FishScript.of(root);
        };
    }
}
