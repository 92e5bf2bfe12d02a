package io.dbfs.cli.base;

import io.dbfs.admin.json.JsonText;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.BiConsumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints the result of a command as text or, with {@code --json}, as JSON. Commands use one of the subclasses as a mixin. */
public abstract class Output {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /** Returns whether {@code --json} was given. */
    public abstract boolean isJson();

    /** Returns the lines that represent a result in JSON. */
    abstract List<String> json(Object result);

    /** Prints a result whose text is a table, or anything else that ends with a newline. */
    public final void print(Object result, Object text) {
        print(result, (_, out) -> out.print(text));
    }

    /** Prints a result whose text needs a final newline. */
    public final void println(Object result, Object text) {
        print(result, (_, out) -> out.println(text));
    }

    /** Prints a result, whose text is only produced if it is needed. */
    public final <T> void print(T result, BiConsumer<T, PrintWriter> text) {
        PrintWriter out = command.commandLine().getOut();
        if (isJson()) {
            json(result).forEach(out::println);
        } else {
            text.accept(result, out);
        }
        out.flush();
    }

    /** Prints one indented JSON document. A result is a record or a list of records. */
    public static final class Document extends Output {
        @Option(names = "--json", description = "Print the output as JSON.")
        private boolean json;

        @Override
        public boolean isJson() {
            return json;
        }

        @Override
        List<String> json(Object result) {
            return List.of(JsonText.of(result));
        }
    }

    /** Prints each object on one line. A result is a {@code JsonObject} or a list of them. */
    public static final class Lines extends Output {
        @Option(names = "--json", description = "Print one JSON object per line.")
        private boolean json;

        @Override
        public boolean isJson() {
            return json;
        }

        @Override
        List<String> json(Object result) {
            return result instanceof List<?> objects
                    ? objects.stream().map(String::valueOf).toList()
                    : List.of(result.toString());
        }
    }
}
