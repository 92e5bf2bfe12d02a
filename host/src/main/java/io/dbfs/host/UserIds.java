package io.dbfs.host;

import io.dbfs.common.CommandFailure;
import io.dbfs.daemon.process.Programs;
import java.io.IOException;

/** Ids of users and groups by name. */
public final class UserIds {
    private UserIds() {}

    /**
     * The id of a user, who is given by name or id.
     *
     * @param option for the message if there is none
     */
    public static int of(String option, String user) throws IOException {
        // Java does not expose IDs, and users may be defined outside /etc/passwd.
        return isNumber(user) ? parse(option, "user", user, user) : find(option, "user", user, "id", "-u", "--", user);
    }

    /** Returns the ID of a group that is given by name or ID. */
    public static int ofGroup(String option, String group) throws IOException {
        return isNumber(group)
                ? parse(option, "group", group, group)
                : find(option, "group", group, "getent", "--", "group", group);
    }

    private static boolean isNumber(String name) {
        return name.matches("[0-9]+");
    }

    /** The program prints the id, or a line of group(5). */
    private static int find(String option, String kind, String name, String... program) throws IOException {
        Programs.Result found = Programs.run(program);
        if (found.exitCode() != 0) {
            throw unknown(option, kind, name);
        }
        String[] fields = found.firstLine().split(":", -1);
        return parse(option, kind, fields.length > 2 ? fields[2] : fields[0], name);
    }

    private static int parse(String option, String kind, String id, String name) {
        try {
            return Integer.parseUnsignedInt(id);
        } catch (NumberFormatException e) {
            throw unknown(option, kind, name);
        }
    }

    private static CommandFailure unknown(String option, String kind, String name) {
        return CommandFailure.usage(
                option + ": " + name + " (expected: a " + kind + " of this host, or a number up to 4294967294)");
    }
}
