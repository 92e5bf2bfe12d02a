package io.dbfs.console;

import com.google.common.primitives.Longs;
import io.dbfs.admin.json.JsonText;
import io.dbfs.admin.tree.QuotaAdmin;
import io.dbfs.common.config.Quantities;
import io.dbfs.common.text.ByteText;
import io.dbfs.proto.QuotaSubject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Sets and removes quotas. */
record QuotaActions(QuotaAdmin quotas, Supplier<OwnerNames> names) {
    private static final String UNLIMITED = "unlimited";
    private static final long ID_MAX = 0xFFFF_FFFEL;

    /** Returns a JSON object. */
    String execute(PageAction pageAction) {
        PageArguments arguments = pageAction.arguments();
        QuotaAdmin.Changed changed = switch (pageAction.action()) {
            case "set" -> set(arguments);
            case "remove" -> quotas.remove(subject(arguments));
            default -> throw invalid("action", pageAction.action(), "set or remove");
        };
        return JsonText.tree(changed).toString();
    }

    private QuotaAdmin.Changed set(PageArguments arguments) {
        OptionalLong bytes = limit(arguments, "bytes", Quantities::bytes, "a size above 0, such as 100G");
        OptionalLong inodes =
                limit(arguments, "inodes", text -> Optional.ofNullable(Longs.tryParse(text)), "a number above 0");
        if (bytes.isEmpty() && inodes.isEmpty()) {
            throw new ConsoleRefusal(Refused.BAD_REQUEST, "give a limit on bytes or on inodes");
        }
        return quotas.set(subject(arguments), bytes, inodes);
    }

    private static OptionalLong limit(
            PageArguments arguments, String name, Function<String, Optional<Long>> parser, String expected) {
        String text = arguments.find(name).orElse("").strip();
        if (text.isEmpty()) {
            return OptionalLong.empty();
        }
        if (text.equalsIgnoreCase(UNLIMITED)) {
            return OptionalLong.of(0);
        }
        return OptionalLong.of(parser.apply(text)
                .filter(value -> value > 0)
                .orElseThrow(() -> invalid(name, text, expected + ", or " + UNLIMITED)));
    }

    private QuotaSubject subject(PageArguments arguments) {
        if (Stream.of("path", "user", "group")
                        .filter(arguments.values()::containsKey)
                        .count()
                != 1) {
            throw new ConsoleRefusal(Refused.BAD_REQUEST, "give exactly one of path, user and group");
        }
        if (arguments.find("path").isPresent()) {
            return quotas.directory(ByteText.decode(FileQueries.path(arguments)));
        }
        return arguments.find("user").isPresent()
                ? QuotaAdmin.owner(
                        QuotaSubject.Kind.USER,
                        id(arguments, "user", names.get().users()))
                : QuotaAdmin.owner(
                        QuotaSubject.Kind.GROUP,
                        id(arguments, "group", names.get().groups()));
    }

    private static int id(PageArguments arguments, String kind, Map<Long, String> known) {
        String text = arguments.text(kind);
        if (text.matches("[0-9]+")) {
            return (int) arguments.number(kind, 0, ID_MAX);
        }
        List<Long> ids = known.entrySet().stream()
                .filter(owner -> owner.getValue().equals(text))
                .map(Map.Entry::getKey)
                .toList();
        if (ids.size() != 1) {
            throw invalid(kind, text, "a numeric ID, or the name of exactly one " + kind);
        }
        return ids.get(0).intValue();
    }

    private static ConsoleRefusal invalid(String name, String text, String expected) {
        return new ConsoleRefusal(Refused.BAD_REQUEST, name + ": " + text + " (expected: " + expected + ")");
    }
}
