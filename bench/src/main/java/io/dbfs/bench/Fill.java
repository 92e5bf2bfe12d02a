package io.dbfs.bench;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.rpc.Channels;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Creates files through the client library. {@code scripts/benchmarks/scale} runs this source file alone. */
final class Fill {
    private static final int DIRECTORY_FILES = 1_000;

    /** Every 25th directory has files with contents, so that five million files include 200,000 of them. */
    private static final int DIRECTORIES_PER_FILLED = 25;

    private static final int CONTENT_BYTES = 4 << 10;
    private static final int O_WRONLY = 1;

    private final FileSystem files;
    private final SplittableRandom random = new SplittableRandom(0);

    Fill(FileSystem files) {
        this.files = files;
    }

    /** The arguments are the supernodes, the directory of certificates, the name of a new top-level directory, and the number of files. */
    public static void main(String[] arguments) throws IOException {
        TransportSecurity security = SecurityDirectory.open(Optional.of(Path.of(arguments[1])), Role.MOUNT);
        try (DbfsFileSystem files = connect(List.of(arguments[0].split(",", -1)), security, arguments[2])) {
            new Fill(files).fill(arguments[2], Integer.parseInt(arguments[3]));
        }
    }

    static DbfsFileSystem connect(List<String> supernodes, TransportSecurity security, String name) {
        MountConfig config = MountConfig.of(supernodes, name, name, "benchmark").withShipDelay(MountConfig.SHIP_DELAY);
        return DbfsFileSystem.connect(config, new Channels(security));
    }

    void fill(String name, int count) {
        InodeId top = makeDirectory(InodeId.ROOT, name);
        for (int first = 0; first < count; first += DIRECTORY_FILES) {
            InodeId directory = makeDirectory(top, "directory-" + first);
            boolean hasContents = first / DIRECTORY_FILES % DIRECTORIES_PER_FILLED == 0;
            for (int number = first; number < Math.min(count, first + DIRECTORY_FILES); number++) {
                create(directory, number, hasContents);
            }
        }
        files.sync(Caller.ROOT);
    }

    private InodeId makeDirectory(InodeId parent, String name) {
        return files.makeDirectory(Caller.ROOT, parent, Name.of(name), 0755)
                .attributes()
                .inode();
    }

    private void create(InodeId directory, int number, boolean hasContents) {
        FileSystem.Created created = files.create(Caller.ROOT, directory, Name.of("file-" + number), 0644, O_WRONLY);
        InodeId inode = created.entry().attributes().inode();
        if (hasContents) {
            byte[] contents = new byte[CONTENT_BYTES];
            random.nextBytes(contents);
            files.write(Caller.ROOT, inode, created.opened().handle(), 0, ByteBuffer.wrap(contents));
        }
        files.flush(inode, created.opened().handle());
        files.release(inode, created.opened().handle());
    }
}
