package io.dbfs.cli.base;

import io.dbfs.admin.status.Verdict;
import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;

/** Shows verdicts as colours. */
public final class Colours {
    private Colours() {}

    /**
     * Returns the words in the colour of the verdict.
     *
     * @param colours from {@link Terminal#colours}
     */
    public static Ansi.Text paint(Verdict verdict, String words, Ansi colours) {
        Ansi.Style style = switch (verdict) {
            case OK -> Ansi.Style.fg_green;
            case WARNING -> Ansi.Style.fg_yellow;
            case PROBLEM -> Ansi.Style.fg_red;
        };
        return Help.defaultColorScheme(colours).apply(words, List.of(style));
    }
}
