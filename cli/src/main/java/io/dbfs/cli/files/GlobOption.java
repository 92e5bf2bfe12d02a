package io.dbfs.cli.files;

import io.dbfs.commands.NamePattern;
import io.dbfs.host.SystemPath;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** Selects whether operands are patterns. */
final class GlobOption {
    @Option(names = "--no-glob", description = "Treat wildcards and backslashes in DBFS paths as ordinary characters.")
    private boolean literal;

    /** Returns the pattern, from the root of the system, that an operand stands for. */
    String pattern(String operand) {
        return literal
                ? NamePattern.escape(SystemPath.ofOperand(operand, name -> true, UnaryOperator.identity()))
                : SystemPath.ofOperand(operand, name -> NamePattern.escape(name).equals(name), NamePattern::escape);
    }
}
