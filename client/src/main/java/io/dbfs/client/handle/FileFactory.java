package io.dbfs.client.handle;

import io.dbfs.client.file.FileState;
import io.dbfs.client.model.FileExtents;
import io.dbfs.client.model.Identity;
import io.dbfs.client.read.FileReader;
import io.dbfs.client.read.ReadAhead;
import io.dbfs.client.read.ReadServices;
import io.dbfs.client.upload.HomeCluster;
import io.dbfs.client.upload.HomeClusters;
import io.dbfs.client.write.FileWriter;
import io.dbfs.client.write.WriteServices;
import io.dbfs.common.InodeId;

/** Creates the state, reader and writer of an open file. Thread-safe; sends no request. */
public final class FileFactory {
    private final HomeClusters homes;
    private final ReadServices reading;
    private final WriteServices writing;

    public FileFactory(HomeClusters homes, ReadServices reading, WriteServices writing) {
        this.homes = homes;
        this.reading = reading;
        this.writing = writing;
    }

    public HomeCluster home(Identity identity) {
        return homes.of(identity.home(), identity.replicas());
    }

    /** Creates an open file from its identity alone. */
    public OpenFile file(Identity identity) {
        InodeId inode = identity.inode();
        HomeCluster home = home(identity);
        FileState state = new FileState(inode, home.sender(), writing.files());
        FileReader reader = new FileReader(
                inode,
                state,
                home,
                home.contents()::extents,
                reading,
                writing.time().monotonic());
        return new OpenFile(identity, state, reader, new FileWriter(inode, state, home, writing));
    }

    /** Creates the read-ahead of one handle. */
    public ReadAhead readAhead(Identity identity) {
        return new ReadAhead(home(identity).transport(), reading.readAhead(), reading.fileReadAheadBytes());
    }

    /** Returns a reader of a file that cannot change, beginning with the extents that opening it has returned. */
    public FileReader reader(Identity identity, FileExtents opened, FileReader.Extents extents) {
        HomeCluster home = home(identity);
        FileState state = new FileState(identity.inode(), home.sender(), writing.files());
        state.opened(opened);
        return new FileReader(
                identity.inode(), state, home, extents, reading, writing.time().monotonic());
    }
}
