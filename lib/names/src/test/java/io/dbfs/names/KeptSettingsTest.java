package io.dbfs.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.machine.StateView;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.Caller;
import io.dbfs.proto.CreateUnnamedOperation;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.ReadSortedRequest;
import io.dbfs.proto.RemoveDirectoryOperation;
import io.dbfs.proto.SetPolicyCommand;
import org.junit.jupiter.api.Test;

/** The operations that keep settings for S3 have no effect before feature level 3, because members of release 0.3 ignore them. */
final class KeptSettingsTest {
    @Test
    void aDirectoryWithAMirrorPolicyIsReportedAtOnceAndProtectedAfterFinalization() {
        try (NamesFixture names = new NamesFixture(FeatureLevel.RELEASE_0_3)) {
            long early = names.directory(NamesFixture.ROOT, "early");
            long late = names.directory(NamesFixture.ROOT, "late");
            assertTrue(isPlain(names, early));
            names.apply(
                    NamesCommand.newBuilder()
                            .setSetPolicy(SetPolicyCommand.newBuilder()
                                    .addDirectories(early)
                                    .addDirectories(late)
                                    .setMirrored(true)),
                    NameOutcome.class);
            assertFalse(isPlain(names, early));
            assertFalse(removePlain(names, "early").hasRefusal());
            names.raiseFeatureLevel();
            assertTrue(removePlain(names, "late").hasRefusal());
        }
    }

    @Test
    void aReplacementGetsItsReplicaCountAfterFinalization() {
        try (NamesFixture names = new NamesFixture(FeatureLevel.RELEASE_0_3)) {
            NameOperation.Builder create = NameOperation.newBuilder()
                    .setCreateUnnamed(CreateUnnamedOperation.newBuilder()
                            .setParent(NamesFixture.ROOT)
                            .setReplicas(3));
            long session = names.openSession();
            assertEquals(
                    0, names.run(create, session).getInode().getStorageClass().getReplicas());
            names.raiseFeatureLevel();
            assertEquals(
                    3, names.run(create, session).getInode().getStorageClass().getReplicas());
        }
    }

    private static boolean isPlain(NamesFixture names, long directory) {
        try (StateView view = names.view()) {
            return SortedReads.read(
                            new NamesReader(view),
                            ReadSortedRequest.newBuilder()
                                    .setDirectory(directory)
                                    .setPlainFor(
                                            Caller.newBuilder().setUid(1000).setGid(100))
                                    .build())
                    .getPlain();
        }
    }

    private static NameOutcome removePlain(NamesFixture names, String name) {
        return names.run(NameOperation.newBuilder()
                .setRemoveDirectory(RemoveDirectoryOperation.newBuilder()
                        .setParent(NamesFixture.ROOT)
                        .setName(ByteString.copyFromUtf8(name))
                        .setOnlyPlain(true)));
    }
}
