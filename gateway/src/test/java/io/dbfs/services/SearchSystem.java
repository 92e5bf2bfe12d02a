package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.files.SearchReply;
import io.dbfs.files.SearchRequest;
import io.dbfs.rpc.Channels;
import io.dbfs.services.file.DownloadCache;
import io.dbfs.services.file.FileStore;
import io.dbfs.services.path.ServiceUser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;

/** A system whose search index finds what the test says. */
abstract class SearchSystem extends GatewaySystem {
    static final int FIFO = 0010644;
    static final Caller ALICES = new Caller(1000, 100, 0);

    FileSystem mount;
    MemoryIndex index;
    FileSearch search;

    @BeforeEach
    void connect() throws IOException {
        DbfsFileSystem connected =
                DbfsFileSystem.connect(MountConfig.of(List.of(supernode), "test", "localhost", "test"));
        closed.add(0, connected);
        mount = connected;
        index = new MemoryIndex();
        closed.add(0, index);
        search = search(index.address());
    }

    FileSearch search(String... supernodes) {
        FileSearch made = new FileSearch(
                mount,
                new FileStore(mount, new DownloadCache(0), true),
                new SearchClient(() -> List.of(supernodes), "", new Channels()));
        closed.add(0, made);
        return made;
    }

    /** All replies of a search. */
    List<String> all(String user, SearchRequest.Builder request) {
        List<String> paths = new ArrayList<>();
        while (true) {
            SearchReply reply = search.find(user(user), request.build());
            reply.getFilesList().forEach(file -> paths.add(file.getPath().toStringUtf8()));
            if (reply.getNext().isEmpty()) {
                return paths;
            }
            request.setCursor(reply.getNext());
        }
    }

    InodeId directory(Caller owner, InodeId parent, String name, int mode) {
        InodeId made = mount.makeDirectory(owner, parent, Name.of(name), mode)
                .attributes()
                .inode();
        index.add(made, parent, Name.of(name));
        return made;
    }

    InodeId file(Caller owner, InodeId parent, String name) {
        InodeId made = mount.makeNode(owner, parent, Name.of(name), FIFO, 0)
                .attributes()
                .inode();
        index.add(made, parent, Name.of(name));
        return made;
    }

    void assertRefused(Errno reason, SearchRequest.Builder request) {
        FsException refused = assertThrows(FsException.class, () -> search.find(user(ALICE), request.build()));
        assertEquals(reason, refused.errno(), refused.toString());
    }

    static ServiceUser user(String ids) {
        int end = ids.indexOf(':');
        int gid = Integer.parseInt(ids.substring(end + 1));
        return new ServiceUser(Integer.parseInt(ids.substring(0, end)), gid, Set.of(gid));
    }
}
