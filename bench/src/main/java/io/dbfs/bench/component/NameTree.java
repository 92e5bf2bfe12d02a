package io.dbfs.bench.component;

import java.util.Random;

/**
 * A tree of names as people and programs give them: directories of a hundred entries. The same for the same number. Each entry but the
 * directories is a symbolic link, which needs no cluster.
 */
final class NameTree {
    static final int ENTRIES = 100;
    private static final String[] WORDS = {
        "report",
        "invoice",
        "IMG",
        "backup",
        "index",
        "summary",
        "draft",
        "final",
        "notes",
        "module",
        "test",
        "data",
        "photo",
        "contract",
        "budget",
        "release",
        "build",
        "config",
        "server",
        "client",
        "archive",
        "meeting",
        "project",
        "alpha"
    };
    private static final String[] ENDINGS = {"pdf", "txt", "jpg", "java", "csv", "log", "tar.gz", "html", "PNG", "md"};

    private final Random random = new Random(17);

    /** The name of the next file. */
    String next() {
        return "%s-%s-%d.%s"
                .formatted(
                        WORDS[random.nextInt(WORDS.length)],
                        WORDS[random.nextInt(WORDS.length)],
                        random.nextInt(1_000_000),
                        ENDINGS[random.nextInt(ENDINGS.length)]);
    }

    /** The name of a directory. */
    static String directory(int number) {
        return "d%05d".formatted(number);
    }
}
