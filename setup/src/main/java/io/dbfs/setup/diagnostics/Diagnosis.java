package io.dbfs.setup.diagnostics;

import io.dbfs.admin.status.Verdict;

/**
 * The result of one check. The JSON format: fields may be added, but not changed or removed.
 *
 * @param subject such as {@code port 7400}
 * @param detail what was found
 * @param remedy what to do; empty if no action is needed
 */
public record Diagnosis(String subject, Verdict verdict, String detail, String remedy) {
    static Diagnosis ok(String subject, String detail) {
        return new Diagnosis(subject, Verdict.OK, detail, "");
    }

    static Diagnosis warning(String subject, String detail, String remedy) {
        return new Diagnosis(subject, Verdict.WARNING, detail, remedy);
    }

    static Diagnosis problem(String subject, String detail, String remedy) {
        return new Diagnosis(subject, Verdict.PROBLEM, detail, remedy);
    }
}
