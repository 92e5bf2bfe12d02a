package io.dbfs.cli.base;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.security.PeerIdentity;
import java.time.Duration;

/** Checks the values of options and parameters. Each method names the argument and what is expected if the value is invalid. */
public final class ArgumentChecks {
    /** 4294967295 means "no ID" to Linux. */
    public static final long ID_MAX = 0xFFFF_FFFEL;

    private static final Duration LIFETIME_MAX = Duration.ofDays(365);

    private ArgumentChecks() {}

    /** Returns the error for an invalid value. */
    public static CommandFailure invalid(String argument, Object value, String expected) {
        return CommandFailure.usage(argument + ": " + value + " (expected: " + expected + ")");
    }

    /** Parses a positive duration. */
    public static Duration duration(String argument, String text, String expected) {
        return Quantities.duration(text)
                .filter(time -> time.compareTo(Duration.ZERO) > 0)
                .orElseThrow(() -> invalid(argument, text, expected));
    }

    /** Parses a duration within inclusive limits. */
    public static Duration duration(String argument, String text, Duration min, Duration max, String expected) {
        return Quantities.duration(text)
                .filter(time -> time.compareTo(min) >= 0 && time.compareTo(max) <= 0)
                .orElseThrow(() -> invalid(argument, text, expected));
    }

    /** Parses the {@code --lifetime} of a token. */
    public static Duration lifetime(String text, String example) {
        return duration("--lifetime", text, Duration.ofSeconds(1), LIFETIME_MAX, "1s to 365d, such as " + example);
    }

    /** Checks that a number is within inclusive limits. */
    public static void requireRange(String argument, long value, long min, long max) {
        if (value < min || value > max) {
            throw invalid(argument, value, min + " to " + max);
        }
    }

    /** Checks the name of a host or an export. */
    public static void requireName(String argument, String name) {
        if (!PeerIdentity.isName(name)) {
            throw invalid(argument, name, "1 to 63 letters, digits, '.', '_' and '-'");
        }
    }

    /** Checks the ID of a token. The error omits the value, which may be the secret token itself. */
    public static void requireTokenId(String id, String listCommand) {
        if (!id.matches("[0-9a-f]{16}")) {
            throw CommandFailure.usage("invalid token ID (expected: 16 hexadecimal digits, see: " + listCommand + ")");
        }
    }

    /** Parses the permission bits of the option --mode. */
    public static int mode(String text) {
        if (!text.matches("0?[0-7]{1,4}")) {
            throw invalid("--mode", text, "octal digits, such as 0640");
        }
        return Integer.parseInt(text, 8);
    }
}
