package io.dbfs.host;

import com.google.protobuf.ByteString;
import io.dbfs.common.text.ByteText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/** Converts between local paths and {@link ByteText}. A file URI is the only way to do that without losing bytes that are not UTF-8. */
public final class LocalPaths {
    private LocalPaths() {}

    /** Returns the working directory. The property user.dir may have lost bytes. */
    static Path workingDirectory() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/cwd"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the absolute path for a text, without resolving "..". */
    public static Path of(String text) {
        return resolve(text.startsWith("/") ? Path.of("/") : workingDirectory(), text);
    }

    /** Appends the names in a text to a directory. */
    static Path resolve(Path directory, String text) {
        Path path = directory;
        for (String name : text.split("/", -1)) {
            if (!name.isEmpty()) {
                String encoded = HexFormat.of()
                        .withPrefix("%")
                        .formatHex(ByteText.encode(name).toByteArray());
                path = path.resolve(Path.of(URI.create("file:///" + encoded)).getFileName());
            }
        }
        return path;
    }

    /** Returns an absolute path as text. */
    public static String text(Path path) {
        if (path.toString().indexOf(0xfffd) < 0) {
            return path.toString();
        }
        String encoded = path.toUri().getRawPath().replaceFirst("/$", "").replace("+", "%2B");
        return ByteText.decode(ByteString.copyFrom(
                URLDecoder.decode(encoded, StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1));
    }
}
