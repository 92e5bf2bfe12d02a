package io.dbfs.commands;

import com.google.protobuf.ByteString;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.text.ByteText;
import io.dbfs.common.text.Quoting;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FileType;
import io.dbfs.host.LocalPaths;
import io.dbfs.host.SystemPath;
import io.dbfs.services.client.FilesClient;
import io.dbfs.services.path.FilePath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decides where each match of the operands of a download goes. */
public final class DownloadOperands {
    private static final ByteString HERE = ByteString.copyFromUtf8(".");

    private static final Pattern WILDCARD_DIRECTORY = Pattern.compile("[*?\\[].*/", Pattern.DOTALL);

    private final CopyRules rules;
    private final FilesClient client;
    private final ParallelCopies copies;
    private final TreeDownload download;
    private final Path target;
    private final boolean several;
    private boolean into;
    /** The first match waits here until it is known whether it is the only one. */
    private @Nullable FilePath first;

    /** @param several whether the command has more than one source */
    public DownloadOperands(
            FilesClient client, CopyRules rules, ParallelCopies copies, String target, boolean several) {
        this.client = client;
        this.rules = rules;
        this.copies = copies;
        this.download = new TreeDownload(client, rules, copies);
        this.target = LocalPaths.of(target);
        this.several = several;
        this.into = several || target.endsWith("/") || Files.isDirectory(this.target);
    }

    /** Downloads the matches of the pattern that an operand stands for. */
    public void download(String operand, String pattern) {
        new RemotePaths(client).expand(pattern, match -> {
            if (!into && first == null) {
                first = match;
                return;
            }
            into = true;
            copyFirst(operand);
            copies.attempt(match, () -> copy(match, operand));
        });
        copyFirst(operand);
    }

    private void copyFirst(String operand) {
        FilePath match = first;
        first = null;
        if (match != null) {
            copies.attempt(match, () -> copy(match, operand));
        }
    }

    private void copy(FilePath match, String operand) throws IOException {
        FileInfo source = client.stat(match.toBytes(), /* follows= */ true);
        boolean isDirectory = source.getType() == FileType.DIRECTORY;
        if (isDirectory) {
            rules.requireRecursive(match);
        }
        if (into) {
            ByteString name = match.isRoot() || SystemPath.endsWithDots(operand)
                    ? HERE
                    : ByteString.copyFrom(match.last().toBytes());
            // The entries of one directory cannot collide, so their names need not be remembered.
            if (several || WILDCARD_DIRECTORY.matcher(operand).find()) {
                copies.claim(name, isDirectory);
            }
            download.download(source, Files.isDirectory(target) ? target : Files.createDirectories(target), name);
        } else if (!isDirectory && Files.exists(target) && !Files.isRegularFile(target)) {
            download.downloadInto(source, target);
        } else {
            // The destination itself is the user's choice, so a symbolic link there is followed.
            Path real = Files.exists(target) ? target.toRealPath() : target;
            Path directory = Objects.requireNonNull(real.getParent());
            if (isDirectory && !Files.isDirectory(directory)) {
                Files.createDirectories(directory);
            }
            if (!Files.isDirectory(directory)) {
                throw CommandFailure.failed(Quoting.name(LocalPaths.text(directory))
                        + ": no such directory on this host; create it, or choose another destination");
            }
            String path = LocalPaths.text(real);
            download.download(source, directory, ByteText.encode(path.substring(path.lastIndexOf('/') + 1)));
        }
    }
}
