package io.dbfs.cli;

import io.dbfs.common.Version;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The page of a command for man(1), in the macros of man(7). */
final class ManPage {
    private final CommandSpec command;
    private final StringBuilder page = new StringBuilder();

    private ManPage(CommandSpec command) {
        this.command = command;
    }

    /** Returns the page name, such as {@code dbfs-node-drain}. */
    static String name(CommandSpec command) {
        return command.qualifiedName("-");
    }

    static String of(CommandSpec command) {
        ManPage manual = new ManPage(command);
        manual.write();
        return manual.page.toString();
    }

    private void write() {
        line(".TH \"" + name(command).toUpperCase(Locale.ROOT) + "\" 1 \"\" \"dbfs " + Version.current()
                + "\" \"DBFS\"");
        section("NAME");
        line(escape(name(command)) + " \\- " + escape(CommandTree.summary(command)));
        synopsis();
        section("DESCRIPTION");
        Arrays.stream(command.usageMessage().description())
                .map(CommandTree::text)
                .forEach(text -> {
                    line(escape(text));
                    line(".br");
                });
        parameters();
        options();
        commands();
        exitStatus();
        examples();
        seeAlso();
    }

    private void synopsis() {
        section("SYNOPSIS");
        line(".B " + escape(command.qualifiedName()));
        line(escape(CommandTree.synopsis(command)));
    }

    private void parameters() {
        List<PositionalParamSpec> parameters = CommandTree.parameters(command).toList();
        if (!parameters.isEmpty()) {
            section("ARGUMENTS");
            parameters.forEach(parameter -> item(parameter.paramLabel(), CommandTree.description(parameter)));
        }
    }

    private void options() {
        section("OPTIONS");
        CommandTree.options(command)
                .forEach(option -> item(CommandTree.heading(option), CommandTree.description(option)));
    }

    private void commands() {
        List<CommandSpec> children = CommandTree.children(command);
        if (!children.isEmpty()) {
            section("COMMANDS");
            children.forEach(child -> item(child.name(), CommandTree.summary(child)));
        }
    }

    private void exitStatus() {
        section("EXIT STATUS");
        Map<String, String> own = command.usageMessage().exitCodeList();
        Map<String, String> codes =
                own.isEmpty() ? command.root().usageMessage().exitCodeList() : own;
        codes.forEach((code, meaning) -> item(code, CommandTree.text(meaning)));
    }

    private void examples() {
        section("EXAMPLES");
        line(".nf");
        CommandTree.examples(command).forEach(example -> line(escape(example)));
        line(".fi");
    }

    private void seeAlso() {
        section("SEE ALSO");
        CommandSpec parent = command.parent();
        Stream<CommandSpec> related = parent == null
                ? CommandTree.children(command).stream()
                : Stream.concat(Stream.of(parent), CommandTree.children(command).stream());
        line(related.map(one -> "\\fB" + escape(name(one)) + "\\fR(1)").collect(Collectors.joining(",\n")));
    }

    private void section(String title) {
        line(".SH \"" + title + "\"");
    }

    private void item(String term, String text) {
        line(".TP");
        line("\\fB" + escape(term) + "\\fR");
        line(escape(text));
    }

    private void line(String text) {
        page.append(text).append('\n');
    }

    /** A line that begins with a full stop or an apostrophe would be a request. */
    private static String escape(String text) {
        String escaped = text.replace("\\", "\\e")
                .replace("-", "\\-")
                .replace("'", "\\(aq")
                .replace("`", "\\(ga");
        return escaped.startsWith(".") ? "\\&" + escaped : escaped;
    }
}
