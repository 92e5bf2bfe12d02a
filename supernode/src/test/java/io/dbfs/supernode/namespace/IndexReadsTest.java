package io.dbfs.supernode.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.names.HomeChoice;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.GetPlacesRequest;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ListOwnedReply;
import io.dbfs.proto.ListOwnedRequest;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.SessionRecord;
import io.dbfs.supernode.group.SupernodeState;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reads of the index of names. */
class IndexReadsTest {
    private static final long ROOT = 1;

    @Test
    void directoriesComeWithThoseAboveThem() {
        try (LocalGroup group = group(FeatureLevel.NEWEST)) {
            SupernodeState state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);
            long a = make(state, ROOT, "a");
            long b = make(state, a, "b");
            long c = make(state, a, "c");
            assertEquals(List.of("c", "b", "a", ""), places(state, c, b, InodeId.TRANSFERS.value(), 12345L));
            assertEquals(List.of(""), places(state, ROOT));
            assertFails(
                    Errno.EINVAL,
                    state,
                    GetPlacesRequest.newBuilder()
                            .addAllDirectories(Collections.nCopies(IndexReads.LIMIT_MAX + 1, ROOT)));
        }
    }

    @Test
    void theLastPageSaysSo() {
        try (LocalGroup group = group(FeatureLevel.NEWEST)) {
            SupernodeState state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);
            var _ = make(state, ROOT, "a") + make(state, ROOT, "b") + make(state, ROOT, "c");
            ListOwnedRequest.Builder request = ListOwnedRequest.newBuilder().setLimit(2);
            ListOwnedReply first = state.readHere(names -> IndexReads.listOwned(names, request.build()));
            assertEquals(2, first.getNamesCount());
            assertTrue(first.hasNext());
            request.setAfter(first.getNext());
            ListOwnedReply last = state.readHere(names -> IndexReads.listOwned(names, request.build()));
            assertEquals("c", last.getNames(0).getName().toStringUtf8());
            assertFalse(last.hasNext());
        }
    }

    @Test
    void aListingByOwnerOmitsInodesThatAreCreatedAfterItsFirstPage() {
        try (LocalGroup group = group(FeatureLevel.NEWEST)) {
            SupernodeState state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);
            ListOwnedRequest.Builder request = ListOwnedRequest.newBuilder().setLimit(1);
            for (long inode : List.of(make(state, ROOT, "a"), make(state, ROOT, "b"))) {
                ListOwnedReply page = state.readHere(names -> IndexReads.listOwned(names, request.build()));
                assertEquals(inode, page.getNames(0).getInode().getId());
                request.setAfter(page.getNext());
                make(state, ROOT, "new" + inode);
            }
            assertEquals(
                    ListOwnedReply.getDefaultInstance(),
                    state.readHere(names -> IndexReads.listOwned(names, request.build())));
        }
    }

    @Test
    void anIncompleteIndexIsRefusedWithHowFarItIs() {
        try (LocalGroup group = group(FeatureLevel.FIRST)) {
            SupernodeState state = new SupernodeState(group, raftAddress -> "", Caller.ROOT);
            state.openSession(SessionRecord.getDefaultInstance()).join();
            var _ = make(state, ROOT, "a") + make(state, ROOT, "b");
            state.raiseFeatureLevel(FeatureLevel.NEWEST).join();
            assertFalse(state.indexNames(1).join());
            FsException failure = assertFails(
                    Errno.EBUSY, state, GetPlacesRequest.newBuilder().addDirectories(ROOT));
            assertTrue(String.valueOf(failure.getMessage()).endsWith(": 1 of about 3"), failure.getMessage());
        }
    }

    private static LocalGroup group(int level) {
        return new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(1), level);
    }

    private static FsException assertFails(Errno errno, SupernodeState state, GetPlacesRequest.Builder request) {
        FsException failure = assertThrows(
                FsException.class, () -> state.readHere(names -> IndexReads.getPlaces(names, request.build())));
        assertEquals(errno, failure.errno());
        return failure;
    }

    private static List<String> places(SupernodeState state, Long... directories) {
        GetPlacesRequest request = GetPlacesRequest.newBuilder()
                .addAllDirectories(List.of(directories))
                .build();
        return state.readHere(names -> IndexReads.getPlaces(names, request)).getPlacesList().stream()
                .map(place -> place.getName().toStringUtf8())
                .toList();
    }

    private static long make(SupernodeState state, long parent, String name) {
        NameOperation operation = NameOperation.newBuilder()
                .setCreate(CreateOperation.newBuilder()
                        .setParent(parent)
                        .setName(ByteString.copyFromUtf8(name))
                        .setType(InodeType.DIRECTORY))
                .build();
        return state.execute(operation, HomeChoice.NONE).join().getInode().getId();
    }
}
