package io.dbfs.names;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.InodeFlags;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.RemoveXattrOperation;
import io.dbfs.proto.SetIdentityOperation;
import io.dbfs.proto.SetXattrOperation;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Inode flags forbid changes of names and attributes; the POSIX suite compares this with the local disk. */
final class ProtectionTest {
    private static final ByteString XATTR = ByteString.copyFromUtf8("user.x");

    private final NamesFixture names = new NamesFixture();
    private long directory;
    private long file;

    @BeforeEach
    void make() {
        directory = names.directory(NamesFixture.ROOT, "d");
        file = names.file(directory, "f");
        setXattr();
    }

    @AfterEach
    void close() {
        names.close();
    }

    private NameOutcome identity(SetIdentityOperation.Builder change) {
        return names.run(NameOperation.newBuilder().setSetIdentity(change));
    }

    private void protect(long inode, InodeFlags flags) {
        allowed(identity(SetIdentityOperation.newBuilder().setInode(inode).setFlags(flags.bits())));
    }

    private NameOutcome setXattr() {
        return setXattr(XATTR);
    }

    private NameOutcome setXattr(ByteString name) {
        return names.run(NameOperation.newBuilder()
                .setSetXattr(SetXattrOperation.newBuilder().setInode(file).setName(name)));
    }

    private NameOutcome removeXattr(ByteString name) {
        return names.run(NameOperation.newBuilder()
                .setRemoveXattr(RemoveXattrOperation.newBuilder().setInode(file).setName(name)));
    }

    private static void allowed(NameOutcome outcome) {
        assertEquals(Optional.empty(), NamesFixture.errno(outcome));
    }

    private static void forbidden(NameOutcome outcome) {
        assertEquals(Optional.of(Errno.EPERM), NamesFixture.errno(outcome));
    }

    @Test
    void aProtectedFileKeepsItsNamesAndIdentity() {
        for (InodeFlags flags : new InodeFlags[] {InodeFlags.IMMUTABLE, InodeFlags.APPEND_ONLY}) {
            protect(file, flags);
            names.file(directory, "other");
            forbidden(names.unlink(directory, "f"));
            forbidden(names.link(file, directory, "g"));
            forbidden(names.rename(directory, "f", directory, "g"));
            forbidden(names.rename(directory, "other", directory, "f"));
            forbidden(names.rename(directory, "f", directory, "other", false, true));
            forbidden(identity(SetIdentityOperation.newBuilder().setInode(file).setMode(0600)));
            forbidden(identity(SetIdentityOperation.newBuilder().setInode(file).setUid(7)));
            forbidden(setXattr());
            forbidden(removeXattr(XATTR));
        }
        protect(file, InodeFlags.NONE);
        allowed(names.unlink(directory, "f"));
    }

    @Test
    void appendingTakesCapabilitiesAway() {
        allowed(setXattr(Capability.NAME));
        protect(file, InodeFlags.IMMUTABLE);
        forbidden(removeXattr(Capability.NAME));
        protect(file, InodeFlags.APPEND_ONLY);
        allowed(removeXattr(Capability.NAME));
    }

    @Test
    void anImmutableDirectoryKeepsItsNames() {
        protect(directory, InodeFlags.IMMUTABLE);
        forbidden(names.create(directory, "g", InodeType.REGULAR, 0644));
        forbidden(names.create(directory, "g", InodeType.DIRECTORY, 0755));
        forbidden(names.unlink(directory, "f"));
        forbidden(names.rename(directory, "f", NamesFixture.ROOT, "f"));
        forbidden(names.removeDirectory(NamesFixture.ROOT, "d"));
        forbidden(identity(SetIdentityOperation.newBuilder().setInode(directory).setMtimeNow(true)));
        allowed(names.create(directory, "f", InodeType.REGULAR, 0644, false));
    }

    @Test
    void anAppendOnlyDirectoryGetsNamesAndLosesNone() {
        protect(directory, InodeFlags.APPEND_ONLY);
        allowed(names.create(directory, "g", InodeType.REGULAR, 0644));
        allowed(names.link(file, directory, "h"));
        forbidden(names.unlink(directory, "f"));
        forbidden(names.rename(directory, "f", directory, "i"));
        allowed(identity(SetIdentityOperation.newBuilder().setInode(directory).setMtimeNow(true)));
        forbidden(identity(SetIdentityOperation.newBuilder().setInode(directory).setMtimeNanos(1)));
    }

    @Test
    void otherFlagsAreNotSupported() {
        assertEquals(
                Optional.of(Errno.EOPNOTSUPP),
                NamesFixture.errno(identity(
                        SetIdentityOperation.newBuilder().setInode(file).setFlags(0x800000))));
    }
}
