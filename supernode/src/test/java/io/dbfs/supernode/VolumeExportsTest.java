package io.dbfs.supernode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.VolumeExportName;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.ExportRules;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.RemoveExportRequest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the storage driver can do to exports with a mount's certificate. */
final class VolumeExportsTest {
    private static final PeerIdentity ADMIN = new PeerIdentity("s-1", Role.ADMIN, "alice");
    private static final PeerIdentity DRIVER = new PeerIdentity("s-1", Role.MOUNT, "driver");

    @TempDir
    private Path directory;

    private AuthoritySystem system;
    private CreateExportRequest.Builder volume;

    @BeforeEach
    void start() throws IOException {
        system = new AuthoritySystem(directory);
        system.found();
        volume = newVolume("first");
    }

    @AfterEach
    void stop() {
        system.close();
    }

    @Test
    void aMountCreatesAndRemovesTheExportOfAVolume() {
        assertEquals(0, create(DRIVER, volume));
        assertEquals(Errno.EEXIST.code(), create(DRIVER, volume));
        assertEquals(0, remove(DRIVER, volume.getName()));
        assertEquals(Errno.ENOENT.code(), remove(DRIVER, volume.getName()));
    }

    @Test
    void otherExportsNeedAnAdministrator() {
        volume.setName("web");
        assertEquals(Errno.EACCES.code(), create(DRIVER, volume));
        assertEquals(0, create(ADMIN, volume));
        assertEquals(Errno.EACCES.code(), remove(DRIVER, "web"));
    }

    @Test
    void theNameCannotBePointedAtAnotherDirectory() {
        assertEquals(Errno.EINVAL.code(), create(DRIVER, volume.setPath(ByteString.copyFromUtf8("/"))));
    }

    @Test
    void rulesThatAMountCouldRemoveAreRefused() {
        volume.setRules(ExportRules.newBuilder().setReadOnly(true));
        assertEquals(Errno.EINVAL.code(), create(ADMIN, volume));
    }

    @Test
    void aLimitedMountChangesNoExport() {
        PeerIdentity limited = new PeerIdentity("s-1", Role.MOUNT, "laptop", volume.getName());
        assertEquals(Errno.EACCES.code(), create(limited, volume));
        assertEquals(Errno.EACCES.code(), remove(limited, volume.getName()));
    }

    @Test
    void volumesLeaveRoomForOtherExports() {
        for (int i = 0; i < 900; i++) {
            assertEquals(0, create(DRIVER, newVolume("volume" + i)));
        }
        assertEquals(Errno.EUSERS.code(), create(DRIVER, volume));
        assertEquals(0, create(ADMIN, volume.setName("web")));
    }

    /** Makes a directory; returns the request for its export. */
    private CreateExportRequest.Builder newVolume(String name) {
        NameOperation mkdir = NameOperation.newBuilder()
                .setCreate(CreateOperation.newBuilder()
                        .setParent(InodeId.ROOT.value())
                        .setName(ByteString.copyFromUtf8(name))
                        .setType(InodeType.DIRECTORY))
                .build();
        long inode =
                system.call(DRIVER, mkdir, system.names::execute).getInode().getId();
        return CreateExportRequest.newBuilder()
                .setName(VolumeExportName.of(new InodeId(inode)))
                .setPath(ByteString.copyFromUtf8("/" + name));
    }

    private int create(PeerIdentity caller, CreateExportRequest.Builder request) {
        return system.call(caller, request.build(), system.exports::createExport)
                .getRefusal()
                .getErrno();
    }

    private int remove(PeerIdentity caller, String name) {
        RemoveExportRequest request =
                RemoveExportRequest.newBuilder().setName(name).build();
        return system.call(caller, request, system.exports::removeExport)
                .getRefusal()
                .getErrno();
    }
}
