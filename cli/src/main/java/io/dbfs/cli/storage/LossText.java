package io.dbfs.cli.storage;

import io.dbfs.admin.check.LossReport;
import java.util.ArrayList;
import java.util.List;

/** Describes the files that a failure would destroy. */
public final class LossText {
    private static final int FILES_SHOWN = 20;

    private LossText() {}

    /** Lines that name the first of the lost files. */
    public static List<String> lostFiles(LossReport report) {
        if (report.allFiles() > 0) {
            return List.of("  no replica of the metadata remains: all files of the cluster are lost ("
                    + report.allFiles() + ")");
        }
        if (report.lostFiles().isEmpty()) {
            return List.of("  no file is lost");
        }
        List<String> lines = new ArrayList<>();
        lines.add("  files lost: " + (report.moreFiles() ? "more than " : "")
                + report.lostFiles().size());
        report.lostFiles().stream().limit(FILES_SHOWN).forEach(file -> lines.add("    " + file));
        if (report.lostFiles().size() > FILES_SHOWN) {
            lines.add("    ... (for the full list: dbfs whatif --json)");
        }
        return List.copyOf(lines);
    }
}
