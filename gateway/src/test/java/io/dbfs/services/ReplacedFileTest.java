package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.XattrRules;
import io.dbfs.common.fs.FileSystem.XattrMode;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.FileInfo;
import io.dbfs.services.client.FilesClient;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An upload does not widen the access to the file that it replaces. */
final class ReplacedFileTest extends GatewaySystem {
    /** user::rw-, user:2000:r--, group::---, mask::r--, other::--- */
    private static final byte[] BOB_READS = HexFormat.of()
            .parseHex("0200000001000600ffffffff02000400d007000004000000ffffffff10000400ffffffff20000000ffffffff");

    @Test
    void theModeAndOwnerAreKeptUnlessAModeIsGiven() throws IOException {
        upload(as(ALICE), destination("/f").setMode(0400), new byte[1]);
        assertEquals(0400, upload(as(ALICE), destination("/f"), new byte[2]).getMode());
        try (FilesClient root = new FilesClient(List.of("127.0.0.1:" + gateway.port()), "0:0", Duration.ofMinutes(1))) {
            FileInfo file = root.upload(
                    offset -> new ByteArrayInputStream(new byte[3]),
                    destination("/f").build(),
                    sent -> {});
            assertEquals(List.of(0400, 1000, 100), List.of(file.getMode(), file.getUid(), file.getGid()));
        }
        assertEquals(
                0664,
                upload(as(ALICE), destination("/f").setMode(0664), new byte[1]).getMode());
    }

    @Test
    void anotherGroupDoesNotGainTheRightsOfTheFormerOne() {
        upload(as(ALICE), destination("/f").setMode(0664), new byte[1]);
        FileInfo file = upload(as("1000:200"), destination("/f").setKeepAttributes(true), new byte[1]);
        assertEquals(List.of(0644, 200), List.of(file.getMode(), file.getGid()));
    }

    @Test
    void aChangeOfTheGroupKeepsNamedUsersAndExclusions() {
        InodeId file =
                new InodeId(upload(as(ALICE), destination("/f"), new byte[1]).getInode());
        newBackend()
                .fileSystem()
                .setXattr(Caller.ROOT, file, XattrRules.ACCESS_ACL.toByteArray(), BOB_READS, XattrMode.CREATE);
        upload(as("1000:300"), destination("/f"), new byte[2]);
        assertArrayEquals(new byte[2], read(BOB));
        assertFails(Status.Code.PERMISSION_DENIED, "EACCES", () -> read("3000:300"));

        upload(as(ALICE), destination("/f").setMode(0604), new byte[1]);
        assertEquals(
                0600, upload(as("1000:300"), destination("/f"), new byte[1]).getMode());
    }

    @Test
    void rootKeepsSetIdBitsOnlyOnRequest() {
        upload(as("0:0"), destination("/f").setMode(06755), new byte[1]);
        assertEquals(
                06755,
                upload(as("0:0"), destination("/f").setKeepAttributes(true), new byte[1])
                        .getMode());
        assertEquals(0755, upload(as("0:0"), destination("/f"), new byte[1]).getMode());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theAclIsKept(boolean asCp) {
        InodeId file =
                new InodeId(upload(as(ALICE), destination("/f"), new byte[1]).getInode());
        newBackend()
                .fileSystem()
                .setXattr(Caller.ROOT, file, XattrRules.ACCESS_ACL.toByteArray(), BOB_READS, XattrMode.CREATE);

        upload(as(ALICE), destination("/f").setKeepAttributes(asCp), new byte[2]);

        assertArrayEquals(new byte[2], read(BOB));
        assertFails(Status.Code.PERMISSION_DENIED, "EACCES", () -> read("3000:100"));
    }

    @Test
    void aDefaultAclIsNotInherited() {
        upload(as(ALICE), destination("/f").setMode(0640), new byte[1]);
        newBackend()
                .fileSystem()
                .setXattr(Caller.ROOT, InodeId.ROOT, XattrRules.DEFAULT_ACL.toByteArray(), BOB_READS, XattrMode.CREATE);

        upload(as(ALICE), destination("/f"), new byte[2]);

        assertFails(Status.Code.PERMISSION_DENIED, "EACCES", () -> read(BOB));
        assertArrayEquals(new byte[2], read("3000:100"));
    }

    private byte[] read(String user) {
        return download(as(user), DownloadRequest.newBuilder().setPath(bytes("/f")));
    }
}
