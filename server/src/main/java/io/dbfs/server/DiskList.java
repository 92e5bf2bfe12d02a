package io.dbfs.server;

import io.dbfs.cluster.node.DiskConfig;
import io.dbfs.common.DiskClasses;
import io.dbfs.common.config.SettingType;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The syntax of the key {@code disks}, whose items are {@code NAME=DIR} or {@code NAME=CLASS:DIR}. */
public final class DiskList {
    static final SettingType<List<DiskConfig>> TYPE = SettingType.customList(
            "a list of NAME=DIR, NAME=ssd:DIR or NAME=hdd:DIR, with absolute paths", DiskList::parse, DiskList::format);

    private static final Pattern SEPARATOR = Pattern.compile(",(?= *(?:/|[\\w.-]+ *[=:]))");
    private static final Pattern ITEM = Pattern.compile("([^=]+?) *= *(?:(ssd|hdd):)?(/.*)", Pattern.CASE_INSENSITIVE);

    private DiskList() {}

    private static Optional<List<DiskConfig>> parse(String text) {
        List<Optional<DiskConfig>> items = text.isEmpty()
                ? List.of()
                : SEPARATOR.splitAsStream(text).map(DiskList::parseItem).toList();
        return items.contains(Optional.empty())
                ? Optional.empty()
                : Optional.of(items.stream().flatMap(Optional::stream).toList());
    }

    private static Optional<DiskConfig> parseItem(String text) {
        Matcher item = ITEM.matcher(text.strip());
        if (!item.matches() || SettingType.name().parse(item.group(1)).isEmpty()) {
            return Optional.empty();
        }
        return SettingType.absolutePath()
                .parse(item.group(3))
                .map(path -> new DiskConfig(
                        item.group(1), path, Optional.ofNullable(item.group(2)).flatMap(DiskClasses::parse)));
    }

    /** Whether the name and the path of a disk can be written as an item. */
    public static boolean canHold(DiskConfig disk) {
        return parse(text(disk)).equals(Optional.of(List.of(disk)));
    }

    private static String text(DiskConfig disk) {
        return disk.name() + "="
                + disk.diskClass().map(given -> DiskClasses.text(given) + ":").orElse("") + disk.path();
    }

    /** Returns an item as a YAML value. */
    public static String yaml(DiskConfig disk) {
        String text = text(disk);
        return text.matches("[\\w/.=-]+") ? text : "'" + text.replace("'", "''") + "'";
    }

    private static String format(List<DiskConfig> disks) {
        return disks.isEmpty() ? "" : disks.stream().map(DiskList::yaml).collect(Collectors.joining(", ", "[", "]"));
    }
}
