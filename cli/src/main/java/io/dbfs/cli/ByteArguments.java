package io.dbfs.cli;

import com.google.protobuf.ByteString;
import io.dbfs.common.text.ByteText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Restores the bytes of command-line arguments that are not UTF-8, which the JVM replaces with U+FFFD. */
final class ByteArguments {
    private ByteArguments() {}

    /** Returns the arguments of this process in the form of {@link ByteText}. */
    static String[] restore(String[] arguments) throws IOException {
        if (Arrays.stream(arguments).allMatch(argument -> argument.indexOf(0xfffd) < 0)) {
            return arguments;
        }
        // The arguments of the program follow those of the JVM, and each is terminated by NUL.
        String[] all = ByteText.decode(ByteString.copyFrom(Files.readAllBytes(Path.of("/proc/self/cmdline"))))
                .split("\0", -1);
        return Arrays.copyOfRange(all, all.length - 1 - arguments.length, all.length - 1);
    }
}
