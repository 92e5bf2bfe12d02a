package io.dbfs.names;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Errno;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.CreateUnnamedOperation;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.SetPolicyCommand;
import io.dbfs.proto.SetStorageClassRequest;
import io.dbfs.proto.StampedNameOperation;
import io.dbfs.proto.StorageClass;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DirectoryPolicyTest {
    private static final long ROOT = NamesFixture.ROOT;
    private static final int USUAL = 3;
    private static final int MIRRORED = 4;

    private final NamesFixture names = new NamesFixture();

    @AfterEach
    void close() {
        names.close();
    }

    @Test
    void filesOfAMirroredDirectoryGetAMirroredHomeAndNewDirectoriesInheritThat() {
        long before = names.directory(ROOT, "before");
        set(true, before);
        long inherits = names.directory(before, "inherits");
        assertEquals(MIRRORED, home(before, "file", MIRRORED));
        assertEquals(MIRRORED, home(inherits, "file", MIRRORED));
        assertEquals(MIRRORED, unnamedHome(inherits));
        assertEquals(USUAL, home(ROOT, "file", MIRRORED));
        set(false, before);
        assertEquals(USUAL, home(before, "later", MIRRORED));
        assertEquals(MIRRORED, home(inherits, "later", MIRRORED));
    }

    @Test
    void whileNoClusterHasAMirrorFilesGoAnywhere() {
        set(true, ROOT);
        assertEquals(USUAL, home(ROOT, "file", 0));
    }

    @Test
    void whatIsGoneOrNoDirectoryIsIgnored() {
        long file = names.file(ROOT, "file");
        long directory = names.directory(ROOT, "directory");
        long removed = names.directory(ROOT, "removed");
        names.removeDirectory(ROOT, "removed");
        assertEquals(Optional.empty(), set(true, removed, file, directory));
        assertFalse(names.inode(file).getMirrored());
        assertTrue(names.inode(directory).getMirrored());
        assertEquals(
                Optional.of(Errno.EINVAL),
                set(true, Collections.nCopies(1001, directory).toArray(Long[]::new)));
    }

    @Test
    void theStorageClassIsInheritedAndIndependentOfMirroring() {
        long directory = names.directory(ROOT, "d");
        long earlier = names.file(directory, "earlier");
        set(true, directory);
        setReplicas(3, directory);
        assertTrue(names.inode(directory).getMirrored());
        set(false, directory);
        long file = names.file(names.directory(directory, "below"), "file");
        assertEquals(3, names.inode(file).getStorageClass().getReplicas());
        assertFalse(names.inode(earlier).hasStorageClass());

        setReplicas(0, file);
        assertFalse(names.inode(file).hasStorageClass());
    }

    private void setReplicas(int replicas, long inode) {
        assertEquals(
                Optional.empty(),
                NamesFixture.errno(names.apply(
                        NamesCommand.newBuilder()
                                .setSetStorageClass(SetStorageClassRequest.newBuilder()
                                        .addInodes(inode)
                                        .setStorageClass(
                                                StorageClass.newBuilder().setReplicas(replicas))),
                        NameOutcome.class)));
    }

    private Optional<Errno> set(boolean mirrored, Long... directories) {
        return NamesFixture.errno(names.apply(
                NamesCommand.newBuilder()
                        .setSetPolicy(SetPolicyCommand.newBuilder()
                                .addAllDirectories(List.of(directories))
                                .setMirrored(mirrored)),
                NameOutcome.class));
    }

    private int home(long directory, String name, int mirrored) {
        return home(
                NameOperation.newBuilder()
                        .setCreate(CreateOperation.newBuilder()
                                .setParent(directory)
                                .setName(NamesFixture.bytes(name))
                                .setType(InodeType.REGULAR)),
                mirrored);
    }

    private int unnamedHome(long directory) {
        return home(
                NameOperation.newBuilder()
                        .setCreateUnnamed(CreateUnnamedOperation.newBuilder().setParent(directory)),
                MIRRORED);
    }

    private int home(NameOperation.Builder operation, int mirrored) {
        return names.apply(
                        NamesCommand.newBuilder()
                                .setOperation(StampedNameOperation.newBuilder()
                                        .setOperation(operation)
                                        .setSession(names.openSession())
                                        .setHomeCluster(USUAL)
                                        .setMirroredHomeCluster(mirrored)),
                        NameOutcome.class)
                .getInode()
                .getHomeCluster();
    }
}
