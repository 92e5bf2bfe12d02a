package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.LinkOperation;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.ReleaseOrphansOperation;
import io.dbfs.proto.RemoveDirectoryOperation;
import io.dbfs.proto.RemoveXattrOperation;
import io.dbfs.proto.RenameOperation;
import io.dbfs.proto.SetIdentityOperation;
import io.dbfs.proto.SetXattrOperation;
import io.dbfs.proto.UnlinkOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Random operations on names, valid and invalid ones, on few inodes and names. */
public final class RandomOperations {
    private static final int KINDS = 9;
    private static final List<ByteString> INVALID = List.of(
            ByteString.EMPTY,
            ByteString.copyFromUtf8("."),
            ByteString.copyFromUtf8(".."),
            ByteString.copyFromUtf8("a/b"),
            ByteString.copyFrom(new byte[] {0}),
            ByteString.copyFrom(new byte[] {(byte) 0xff, (byte) 0xfe}),
            ByteString.copyFrom(new byte[5000]));

    /** Inodes to choose from: the last ones created. */
    private static final int INODES = 25;

    private final SplittableRandom random;
    private final List<Long> inodes = new ArrayList<>(List.of(1L));
    private final List<Long> directories = new ArrayList<>(List.of(1L));

    public RandomOperations(SplittableRandom random) {
        this.random = random;
    }

    /** Later operations are also about the inode that this one created. */
    public void add(NameOutcome outcome) {
        if (outcome.getCreated()) {
            add(inodes, outcome.getInode());
            if (outcome.getInode().getType() == InodeType.DIRECTORY) {
                add(directories, outcome.getInode());
            }
        }
    }

    private static void add(List<Long> recent, Inode inode) {
        recent.add(inode.getId());
        if (recent.size() > INODES) {
            // The root stays.
            recent.remove(1);
        }
    }

    public NameOperation.Builder next() {
        NameOperation.Builder operation = NameOperation.newBuilder();
        return switch (random.nextInt(KINDS)) {
            case 0 ->
                operation.setCreate(CreateOperation.newBuilder()
                        .setParent(parent())
                        .setName(name())
                        .setTypeValue(oneIn(10) ? random.nextInt(-1, 10) : random.nextInt(1, 4))
                        .setMode(random.nextInt())
                        .setDevice(random.nextLong())
                        .setSymlinkTarget(name())
                        .setExclusive(random.nextBoolean()));
            case 1 ->
                operation.setLink(LinkOperation.newBuilder()
                        .setInode(id())
                        .setParent(parent())
                        .setName(name()));
            case 2 ->
                operation.setUnlink(
                        UnlinkOperation.newBuilder().setParent(parent()).setName(name()));
            case 3 ->
                operation.setRemoveDirectory(RemoveDirectoryOperation.newBuilder()
                        .setParent(parent())
                        .setName(name()));
            case 4 ->
                operation.setRename(RenameOperation.newBuilder()
                        .setParent(parent())
                        .setName(name())
                        .setNewParent(parent())
                        .setNewName(name())
                        .setNoReplace(random.nextInt(4) == 0)
                        .setExchange(random.nextInt(3) == 0));
            case 5 ->
                operation.setSetIdentity(SetIdentityOperation.newBuilder()
                        .setInode(id())
                        .setMode(random.nextInt())
                        .setUid(random.nextInt())
                        .setAtimeNanos(random.nextLong()));
            case 6 ->
                operation.setSetXattr(SetXattrOperation.newBuilder()
                        .setInode(id())
                        .setName(name())
                        .setValue(name()));
            case 7 ->
                operation.setRemoveXattr(
                        RemoveXattrOperation.newBuilder().setInode(id()).setName(name()));
            default ->
                operation.setReleaseOrphans(ReleaseOrphansOperation.newBuilder()
                        .setSession(random.nextInt(3))
                        .addInodes(id())
                        .addInodes(id()));
        };
    }

    private long id() {
        return oneIn(20) ? random.nextInt(-1, 5) : inodes.get(random.nextInt(inodes.size()));
    }

    private long parent() {
        return oneIn(10) ? id() : directories.get(random.nextInt(directories.size()));
    }

    private boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    private ByteString name() {
        return oneIn(10)
                ? INVALID.get(random.nextInt(INVALID.size()))
                : ByteString.copyFromUtf8("abcde".substring(random.nextInt(5)).substring(0, 1));
    }
}
