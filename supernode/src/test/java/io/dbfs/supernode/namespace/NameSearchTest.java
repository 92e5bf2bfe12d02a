package io.dbfs.supernode.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.HomeChoice;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.FindNamesReply;
import io.dbfs.proto.FindNamesRequest;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.LinkOperation;
import io.dbfs.proto.NameOperation;
import io.dbfs.supernode.group.SupernodeState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Finds the names of inodes by scanning all entries. */
class NameSearchTest {
    private static final long ROOT = 1;

    private final LocalGroup group =
            new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(1));
    private final SupernodeState state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);
    private long scanned;

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void everyNameOfEveryInodeAskedForIsFoundOnceAcrossPages() {
        long directory = make(ROOT, "directory", InodeType.DIRECTORY);
        List<Long> wanted = new ArrayList<>();
        for (int i = 0; i < NameSearch.ENTRIES_MAX; i++) {
            long inode = make(i % 2 == 0 ? ROOT : directory, "f" + i, InodeType.FIFO);
            if (i % 100 == 0) {
                wanted.add(inode);
            }
        }
        long twice = make(ROOT, "twice", InodeType.FIFO);
        link(twice, directory, "again");
        wanted.add(twice);
        List<String> found = find(wanted);
        assertEquals(wanted.size() + 1, found.size());
        assertTrue(found.contains(twice + " " + ROOT + " twice"));
        assertTrue(found.contains(twice + " " + directory + " again"));
        assertEquals(found.size(), found.stream().distinct().count());
        assertEquals(NameSearch.ENTRIES_MAX + 3, scanned, "each entry once, for the progress");
    }

    @Test
    void nothingIsFoundOfAnInodeWithoutAName() {
        make(ROOT, "other", InodeType.FIFO);
        assertEquals(List.of(), find(List.of(99L)));
    }

    @Test
    void tooManyInodesFailWithEinval() {
        FindNamesRequest request = FindNamesRequest.newBuilder()
                .addAllInodes(Collections.nCopies(NameSearch.INODES_MAX + 1, 5L))
                .build();
        FsException failure =
                assertThrows(FsException.class, () -> state.readHere(names -> NameSearch.find(names, request)));
        assertEquals(Errno.EINVAL, failure.errno());
    }

    private List<String> find(List<Long> inodes) {
        List<String> all = new ArrayList<>();
        FindNamesRequest.Builder request = FindNamesRequest.newBuilder().addAllInodes(inodes);
        for (boolean end = false; !end; ) {
            FindNamesReply page = state.readHere(names -> NameSearch.find(names, request.build()));
            page.getFoundList()
                    .forEach(found -> all.add(found.getInode() + " " + found.getDirectory() + " "
                            + found.getName().toStringUtf8()));
            scanned += page.getScanned();
            end = page.getEnd();
            request.setAfterDirectory(page.getDirectory()).setAfterName(page.getName());
        }
        return all;
    }

    private long make(long parent, String name, InodeType type) {
        return state.execute(
                        NameOperation.newBuilder()
                                .setCreate(CreateOperation.newBuilder()
                                        .setParent(parent)
                                        .setName(ByteString.copyFromUtf8(name))
                                        .setType(type)
                                        .setExclusive(true))
                                .build(),
                        HomeChoice.NONE)
                .join()
                .getInode()
                .getId();
    }

    private void link(long inode, long parent, String name) {
        int errno = state.execute(
                        NameOperation.newBuilder()
                                .setLink(LinkOperation.newBuilder()
                                        .setInode(inode)
                                        .setParent(parent)
                                        .setName(ByteString.copyFromUtf8(name)))
                                .build(),
                        HomeChoice.NONE)
                .join()
                .getRefusal()
                .getErrno();
        assertEquals(0, errno);
    }
}
