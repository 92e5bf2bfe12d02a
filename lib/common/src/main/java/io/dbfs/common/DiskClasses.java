package io.dbfs.common;

import io.dbfs.proto.DiskClass;
import java.util.List;
import java.util.Optional;

/** The names of disk classes in commands and configuration files. */
public final class DiskClasses {
    public static final List<DiskClass> ALL = List.of(DiskClass.DISK_SSD, DiskClass.DISK_HDD);

    private DiskClasses() {}

    /** Returns {@code ssd} or {@code hdd}, or an empty string if the class is unknown. */
    public static String text(DiskClass diskClass) {
        return switch (diskClass) {
            case DISK_SSD -> "ssd";
            case DISK_HDD -> "hdd";
            case DISK_CLASS_UNSPECIFIED, UNRECOGNIZED -> "";
        };
    }

    public static Optional<DiskClass> parse(String name) {
        return ALL.stream().filter(known -> text(known).equalsIgnoreCase(name)).findFirst();
    }
}
