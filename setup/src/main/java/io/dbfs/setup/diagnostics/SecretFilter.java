package io.dbfs.setup.diagnostics;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Removes secrets from text: keys, passwords, tokens. It errs on the side of removing too much. */
final class SecretFilter {
    private static final String REMOVED = "[removed]";
    private static final Pattern KEY_BEGIN = Pattern.compile("-----BEGIN [A-Z0-9 ]*PRIVATE KEY-----");
    private static final Pattern KEY_END = Pattern.compile("-----END [A-Z0-9 ]*PRIVATE KEY-----");
    private static final Pattern ENCODED = Pattern.compile("\\s*[A-Za-z0-9+/]+={0,2}\\s*");

    /** Each pattern matches within one line. The first group of a match is kept. */
    private static final List<Pattern> SECRETS = List.of(
            Pattern.compile("()-----BEGIN [A-Z0-9 ]*PRIVATE KEY-----.*"),
            Pattern.compile("^(\\s*)[A-Za-z0-9+/]{40,}={0,2}$"),
            Pattern.compile("()DBFSU?[0-9]+-\\S+"),
            Pattern.compile("(://)[^/\\s@]+@"),
            Pattern.compile("(?i)(\\b(?:bearer|basic)\\s+)[A-Za-z0-9._~+/=-]{8,}"),
            Pattern.compile("(?i)((?:passw(?:or)?d|passphrase|secret|token|credential|api_?-?key|private_?-?key|"
                    + "authorization)s?[\"']?\\s*[:=]).*$"),
            // Secrets of tokens are 32 hexadecimal digits.
            Pattern.compile("()(?<![0-9A-Za-z])[0-9A-Fa-f]{32,}(?![0-9A-Za-z])"));

    private SecretFilter() {}

    static String filter(String text) {
        List<String> lines = new ArrayList<>();
        boolean isInKey = false;
        for (String line : text.split("\n", -1)) {
            boolean ends = KEY_END.matcher(line).find();
            if (ends && !isInKey) {
                removeEncoded(lines);
            }
            if (!isInKey && !ends) {
                lines.add(filterLine(line));
            }
            isInKey = !ends && (isInKey || KEY_BEGIN.matcher(line).find());
        }
        return String.join("\n", lines);
    }

    /** The beginning of this key is not in the text. */
    private static void removeEncoded(List<String> lines) {
        while (!lines.isEmpty()
                && (lines.get(lines.size() - 1).equals(REMOVED)
                        || ENCODED.matcher(lines.get(lines.size() - 1)).matches())) {
            lines.remove(lines.size() - 1);
        }
        lines.add(REMOVED);
    }

    private static String filterLine(String line) {
        String filtered = line;
        for (Pattern secret : SECRETS) {
            filtered = secret.matcher(filtered).replaceAll("$1" + REMOVED);
        }
        return filtered;
    }
}
