package io.dbfs.supernode.gateway;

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
import io.dbfs.names.NamesMachine;
import io.dbfs.names.operation.HomeChoice;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.GetPlacesRequest;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.ListOwnedReply;
import io.dbfs.proto.ListOwnedRequest;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.SessionRecord;
import io.dbfs.supernode.replica.Namespace;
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
            Namespace namespace = new Namespace(group, raftAddress -> "", Caller.ROOT);
            long a = make(namespace, ROOT, "a");
            long b = make(namespace, a, "b");
            long c = make(namespace, a, "c");
            assertEquals(List.of("c", "b", "a", ""), places(namespace, c, b, InodeId.TRANSFERS.value(), 12345L));
            assertEquals(List.of(""), places(namespace, ROOT));
            assertFails(
                    Errno.EINVAL,
                    namespace,
                    GetPlacesRequest.newBuilder()
                            .addAllDirectories(Collections.nCopies(IndexReads.LIMIT_MAX + 1, ROOT)));
        }
    }

    @Test
    void theLastPageSaysSo() {
        try (LocalGroup group = group(FeatureLevel.NEWEST)) {
            Namespace namespace = new Namespace(group, raftAddress -> "", Caller.ROOT);
            long unused = make(namespace, ROOT, "a") + make(namespace, ROOT, "b") + make(namespace, ROOT, "c");
            ListOwnedRequest.Builder request = ListOwnedRequest.newBuilder().setLimit(2);
            ListOwnedReply first = namespace.readHere(names -> IndexReads.listOwned(names, request.build()));
            assertEquals(2, first.getNamesCount());
            assertTrue(first.hasNext());
            request.setAfter(first.getNext());
            ListOwnedReply last = namespace.readHere(names -> IndexReads.listOwned(names, request.build()));
            assertEquals("c", last.getNames(0).getName().toStringUtf8());
            assertFalse(last.hasNext());
        }
    }

    @Test
    void aListingByOwnerOmitsInodesThatAreCreatedAfterItsFirstPage() {
        try (LocalGroup group = group(FeatureLevel.NEWEST)) {
            Namespace namespace = new Namespace(group, raftAddress -> "", Caller.ROOT);
            ListOwnedRequest.Builder request = ListOwnedRequest.newBuilder().setLimit(1);
            for (long inode : List.of(make(namespace, ROOT, "a"), make(namespace, ROOT, "b"))) {
                ListOwnedReply page = namespace.readHere(names -> IndexReads.listOwned(names, request.build()));
                assertEquals(inode, page.getNames(0).getInode().getId());
                request.setAfter(page.getNext());
                make(namespace, ROOT, "new" + inode);
            }
            assertEquals(
                    ListOwnedReply.getDefaultInstance(),
                    namespace.readHere(names -> IndexReads.listOwned(names, request.build())));
        }
    }

    @Test
    void anIncompleteIndexIsRefusedWithHowFarItIs() {
        try (LocalGroup group = group(FeatureLevel.FIRST)) {
            Namespace namespace = new Namespace(group, raftAddress -> "", Caller.ROOT);
            namespace.openSession(SessionRecord.getDefaultInstance()).join();
            long unused = make(namespace, ROOT, "a") + make(namespace, ROOT, "b");
            namespace.raiseFeatureLevel(FeatureLevel.NEWEST).join();
            assertFalse(namespace.indexNames(1).join());
            FsException failure = assertFails(
                    Errno.EBUSY, namespace, GetPlacesRequest.newBuilder().addDirectories(ROOT));
            assertTrue(String.valueOf(failure.getMessage()).endsWith(": 1 of about 3"), failure.getMessage());
        }
    }

    private static LocalGroup group(int level) {
        return new LocalGroup(new NamesMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(1), level);
    }

    private static FsException assertFails(Errno errno, Namespace namespace, GetPlacesRequest.Builder request) {
        FsException failure = assertThrows(
                FsException.class, () -> namespace.readHere(names -> IndexReads.getPlaces(names, request.build())));
        assertEquals(errno, failure.errno());
        return failure;
    }

    private static List<String> places(Namespace namespace, Long... directories) {
        GetPlacesRequest request = GetPlacesRequest.newBuilder()
                .addAllDirectories(List.of(directories))
                .build();
        return namespace.readHere(names -> IndexReads.getPlaces(names, request)).getPlacesList().stream()
                .map(place -> place.getName().toStringUtf8())
                .toList();
    }

    private static long make(Namespace namespace, long parent, String name) {
        NameOperation operation = NameOperation.newBuilder()
                .setCreate(CreateOperation.newBuilder()
                        .setParent(parent)
                        .setName(ByteString.copyFromUtf8(name))
                        .setType(InodeType.DIRECTORY))
                .build();
        return namespace.execute(operation, HomeChoice.NONE).join().getInode().getId();
    }
}
