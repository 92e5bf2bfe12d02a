package io.dbfs.supernode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeId;
import io.dbfs.common.security.CapabilityKey;
import io.dbfs.common.security.CapabilityKeys;
import io.dbfs.common.security.CapabilitySubject;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SignedCapability;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.ExportRules;
import io.dbfs.proto.GetCapabilitiesReply;
import io.dbfs.proto.GetCapabilitiesRequest;
import io.dbfs.proto.GetCapabilityKeysReply;
import io.dbfs.proto.GetCapabilityKeysRequest;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.Squash;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mounts that are limited to an export get rights to its files, and storage nodes the keys to check them. */
class CapabilityServiceTest {
    private static final PeerIdentity LIMITED = new PeerIdentity("s-1", Role.MOUNT, "laptop", "projects");
    private static final PeerIdentity UNLIMITED = new PeerIdentity("s-1", Role.MOUNT, "desktop");
    private static final PeerIdentity NODE = new PeerIdentity("s-1", Role.NODE, "a");

    private static final int ANONYMOUS = 65534;

    @TempDir
    private Path files;

    private long directory;
    private long outside;

    private AuthoritySystem system;

    @BeforeEach
    void start() throws IOException {
        system = new AuthoritySystem(files);
        system.found();
        directory = make(1, "projects", InodeType.DIRECTORY, 0755);
        outside = make(1, "secret", InodeType.FIFO, 0666);
    }

    @AfterEach
    void stop() {
        system.close();
    }

    private long make(long parent, String name, InodeType type, int mode) {
        NameOperation create = NameOperation.newBuilder()
                .setCreate(CreateOperation.newBuilder()
                        .setParent(parent)
                        .setName(ByteString.copyFromUtf8(name))
                        .setType(type)
                        .setMode(mode))
                .build();
        return system.call(UNLIMITED, create, system.names::execute).getInode().getId();
    }

    private void export(ExportRules.Builder rules) {
        CreateExportRequest request = CreateExportRequest.newBuilder()
                .setName("projects")
                .setPath(ByteString.copyFromUtf8("/projects"))
                .setRules(rules)
                .build();
        PeerIdentity admin = new PeerIdentity("s-1", Role.ADMIN, "alice");
        assertEquals(
                Refusal.getDefaultInstance(),
                system.call(admin, request, system.exports::createExport).getRefusal());
    }

    private GetCapabilitiesReply get(@Nullable PeerIdentity caller, Long... inodes) {
        return system.call(
                caller,
                GetCapabilitiesRequest.newBuilder()
                        .addAllInodes(List.of(inodes))
                        .build(),
                system.capabilities::getCapabilities);
    }

    private GetCapabilityKeysReply keys(@Nullable PeerIdentity caller) {
        return system.call(
                caller, GetCapabilityKeysRequest.getDefaultInstance(), system.capabilities::getCapabilityKeys);
    }

    /** What a node allows the limited mount: "w", "r" or "-" for each file. */
    private String rights(Long... inodes) {
        CapabilityKeys node = new CapabilityKeys(InstantSource.system());
        node.replace(keys(NODE).getKeysList().stream()
                .map(key -> new CapabilityKey(key.getNumber(), key.getSecret().toByteArray()))
                .toList());
        GetCapabilitiesReply reply = get(LIMITED, inodes);
        assertEquals(Refusal.getDefaultInstance(), reply.getRefusal());
        StringBuilder rights = new StringBuilder();
        for (int i = 0; i < inodes.length; i++) {
            SignedCapability capability =
                    SignedCapability.of(reply.getCapabilities(i).toByteArray());
            CapabilitySubject file =
                    inodes[i] == -1 ? CapabilitySubject.newChunks() : CapabilitySubject.file(new InodeId(inodes[i]));
            boolean reads = node.allows(capability, file, false, LIMITED);
            rights.append(node.allows(capability, file, true, LIMITED) ? "w" : reads ? "r" : "-");
        }
        return rights.toString();
    }

    @Test
    void aNodeAllowsWhatTheSupernodeHasSigned() {
        export(ExportRules.newBuilder());
        long inside = make(directory, "file", InodeType.FIFO, 0);
        assertEquals("w--w", rights(inside, outside, 999L, -1L));
    }

    @Test
    void aReadOnlyExportNeverGivesWrite() {
        export(ExportRules.newBuilder().setReadOnly(true));
        long inside = make(directory, "file", InodeType.FIFO, 0666);
        assertEquals("r--", rights(inside, outside, -1L), "nor new chunks");
    }

    @Test
    void withoutRootItsOwnFilesStayClosed() {
        export(ExportRules.newBuilder().setSquash(Squash.SQUASH_ROOT));
        assertEquals(
                "-rrw",
                rights(
                        make(directory, "private", InodeType.FIFO, 0600),
                        make(directory, "public", InodeType.FIFO, 0644),
                        make(directory, "program", InodeType.FIFO, 0711),
                        make(directory, "group", InodeType.FIFO, 0660)));
    }

    @Test
    void theAnonymousUserMayDoWhatTheModeSays() {
        export(ExportRules.newBuilder()
                .setSquash(Squash.SQUASH_ALL)
                .setAnonymousUid(ANONYMOUS)
                .setAnonymousGid(ANONYMOUS));
        assertEquals(
                "-rw",
                rights(
                        make(directory, "group", InodeType.FIFO, 0660),
                        make(directory, "public", InodeType.FIFO, 0644),
                        make(directory, "shared", InodeType.FIFO, 0666)));
    }

    @Test
    void mountsOfTheWholeTreeNeedNone() {
        assertEquals(Errno.EACCES.code(), get(UNLIMITED, outside).getRefusal().getErrno());
        assertEquals(Errno.EACCES.code(), get(null, outside).getRefusal().getErrno());
    }

    @Test
    void anExportThatIsGoneGivesNothing() {
        assertEquals(Errno.EACCES.code(), get(LIMITED, outside).getRefusal().getErrno());
    }

    @Test
    void keysAreForNodesAlone() {
        assertEquals(1, keys(NODE).getKeysCount());
        assertEquals(Errno.EACCES.code(), keys(LIMITED).getRefusal().getErrno());
        assertEquals(Errno.EACCES.code(), keys(null).getRefusal().getErrno());
    }

    @Test
    void aRequestIsBounded() {
        GetCapabilitiesReply refused =
                get(LIMITED, Collections.nCopies(1001, 7L).toArray(Long[]::new));
        assertEquals(Errno.EINVAL.code(), refused.getRefusal().getErrno());
    }
}
