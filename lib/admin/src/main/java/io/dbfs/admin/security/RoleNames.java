package io.dbfs.admin.security;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.security.Role;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Parses role names in arguments. */
public final class RoleNames {
    private static final String KNOWN =
            Arrays.stream(Role.values()).map(Role::text).collect(Collectors.joining(", "));

    private RoleNames() {}

    /**
     * The role of this name.
     *
     * @param argument what it was given for, for the error
     * @throws CommandFailure if there is none
     */
    public static Role parse(String argument, String text) {
        return Role.of(text.strip().toLowerCase(Locale.ROOT))
                .orElseThrow(() ->
                        CommandFailure.usage(argument + ": " + text + " (expected: one of the roles " + KNOWN + ")"));
    }

    /** Adds the implied roles of a token. A storage node also serves files, which needs a separate certificate. */
    public static List<Role> complete(List<Role> roles) {
        Set<Role> all = EnumSet.copyOf(roles);
        if (all.contains(Role.NODE)) {
            all.add(Role.GATEWAY);
        }
        return List.copyOf(all);
    }
}
