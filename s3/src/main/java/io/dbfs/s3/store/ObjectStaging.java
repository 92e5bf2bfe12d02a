package io.dbfs.s3.store;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.services.file.DestinationRoom;
import io.dbfs.services.file.FileAccess;
import java.util.Optional;

/** Creates the files of new objects and parts. */
public final class ObjectStaging {
    private static final int MODE = 0666;
    private static final int PRIVATE_MODE = 0600;

    private ObjectStaging() {}

    /**
     * Creates the file. Permissions, conditions and quotas are checked now, before the client sends the body, and again at the end.
     *
     * @param neighbour a file whose bytes will be cloned
     */
    public static StagedObject create(ObjectTarget target, long bytes, Optional<InodeId> neighbour) {
        return createPrepaid(target, bytes, neighbour).prepared(staged -> staged.requireOwnerRoom(bytes));
    }

    /** Creates the file of a part, whose bytes are charged to the quotas of the destination while they are written. */
    static StagedObject createPart(ObjectTarget target, long bytes, Optional<InodeId> neighbour) {
        FileSystem fileSystem = target.bucket().tree().fileSystem();
        return Races.retrying(() -> {
                    KeyPlace place = target.requirePlace();
                    new DestinationRoom(
                                    fileSystem, target.path(), place.parent().inode(), 0)
                            .require(bytes);
                    return new StagedObject(target, createFile(target, place, neighbour));
                })
                .prepared(staged -> staged.requireOwnerRoom(bytes));
    }

    /** As {@link #create}, for bytes that the quotas of their owner include already. */
    static StagedObject createPrepaid(ObjectTarget target, long bytes, Optional<InodeId> neighbour) {
        FileSystem fileSystem = target.bucket().tree().fileSystem();
        return Races.retrying(() -> {
            KeyPlace place = target.requirePlace();
            // Missing parents are created only for a complete object. They inherit what the file inherits from this
            // one.
            InodeId directory = place.parent().inode();
            boolean isLimited =
                    !fileSystem.quotas().limitedDirectories(directory).isEmpty();
            if (isLimited) {
                DestinationRoom.of(fileSystem, target.path(), directory, place.object())
                        .require(bytes);
            }
            StagedObject staged = new StagedObject(target, createFile(target, place, neighbour));
            // The directory's quota need not have room for two versions. The final rename checks it exactly.
            return isLimited ? staged.prepared(StagedObject::setAside) : staged;
        });
    }

    private static FileAccess createFile(ObjectTarget target, KeyPlace place, Optional<InodeId> neighbour) {
        FileSystem fileSystem = target.bucket().tree().fileSystem();
        Caller owner = target.bucket().tree().creator();
        InodeId directory = place.parent().inode();
        int mode = target.ownerOnly() ? PRIVATE_MODE : MODE;
        if (place.object().isPresent()) {
            InodeId replaced = place.object().get().inode();
            // A replacement needs no room in a quota on inodes.
            return fileSystem
                    .quotas()
                    .overdraw(() -> FileAccess.replacing(fileSystem, owner, directory, mode, neighbour, replaced));
        }
        return neighbour.isPresent()
                ? FileAccess.unnamedBeside(fileSystem, owner, directory, mode, neighbour.get())
                : FileAccess.unnamed(fileSystem, owner, directory, mode);
    }
}
