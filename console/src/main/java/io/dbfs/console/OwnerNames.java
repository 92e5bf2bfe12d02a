package io.dbfs.console;

import io.dbfs.admin.security.UserViews;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the owners of files: by the system's users, and otherwise by the account files of this host. Immutable. */
record OwnerNames(Map<Long, String> users, Map<Long, String> groups) {
    private static final int NAMES_MAX = 100_000;
    private static final Pattern ACCOUNT = Pattern.compile("([^:]+):[^:]*:([0-9]{1,10}):.*");

    /** @param etc the directory with {@code passwd} and {@code group} */
    static OwnerNames read(Path etc, List<UserViews.Account> systemUsers) {
        Map<Long, String> users = names(etc.resolve("passwd"));
        systemUsers.forEach(user -> users.put(user.uid(), user.name()));
        return new OwnerNames(users, names(etc.resolve("group")));
    }

    /** Containers often lack these files. */
    private static Map<Long, String> names(Path file) {
        Map<Long, String> names = new HashMap<>();
        if (Files.isReadable(file)) {
            try {
                new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                        .lines()
                        .limit(NAMES_MAX)
                        .map(ACCOUNT::matcher)
                        .filter(Matcher::matches)
                        .forEach(account -> names.putIfAbsent(Long.valueOf(account.group(2)), account.group(1)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return names;
    }
}
