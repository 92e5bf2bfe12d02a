package io.dbfs.cli.base;

import io.dbfs.host.SystemPath;
import picocli.CommandLine.ITypeConverter;

/** Converts a path inside a mount to the path from the root of the system. */
public final class PathArgument implements ITypeConverter<String> {
    /** The help of such a parameter. */
    public static final String DESCRIPTION =
            "An absolute path in DBFS, such as /projects, or a path inside a mount on this host.";

    @Override
    public String convert(String text) {
        return SystemPath.fromRoot(text);
    }
}
