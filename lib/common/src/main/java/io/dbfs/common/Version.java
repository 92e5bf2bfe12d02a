package io.dbfs.common;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The version of this software, as set by the build. */
public final class Version {
    private static final String RESOURCE = "version.txt";
    private static final String CURRENT = load();

    private Version() {}

    /** Returns a version such as {@code 0.2.0}. */
    public static String current() {
        return CURRENT;
    }

    private static String load() {
        try (InputStream resource = Version.class.getResourceAsStream(RESOURCE)) {
            if (resource == null) {
                throw new IllegalStateException(RESOURCE + ": missing beside " + Version.class);
            }
            return new String(resource.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
