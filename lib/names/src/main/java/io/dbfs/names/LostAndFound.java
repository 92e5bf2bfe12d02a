package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.NamesTables;
import io.dbfs.proto.Caller;
import io.dbfs.proto.CreateOperation;
import io.dbfs.proto.Inode;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.JournalStateOrBuilder;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.NameOutcome;
import io.dbfs.proto.RecoveryDirectoriesRecord;
import io.dbfs.proto.RecoveryDirectory;
import io.dbfs.proto.RemoveDirectoryOperation;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The place where a replay saves files that cannot get their names: {@code /lost+found/UID/HOST-TIME/DIRECTORY/NAME}, where
 * DIRECTORY is the inode number of the directory that the file was meant for. That directory below /lost+found is called its
 * <i>substitute</i>. Later entries of the journal find their files there, so a temporary file is still renamed or removed.
 */
final class LostAndFound {
    private static final String NAME = "lost+found";
    private static final int PUBLIC = 0755;
    private static final int PRIVATE = 0700;
    private static final int HOST_LENGTH_MAX = 64;

    /** The number of directories that the health checks report. */
    private static final int REPORTED_MAX = 100;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final ReplayTransaction changes;
    private final JournalStateOrBuilder journal;
    private final String host;
    private final List<RecoveryDirectory> directories;

    /** The directories whose substitutes may have become empty. */
    private final List<Long> visited = new ArrayList<>();

    LostAndFound(ReplayTransaction changes, JournalStateOrBuilder journal, String host) {
        this.changes = changes;
        this.journal = journal;
        this.host = host;
        directories = new ArrayList<>(journal.getRecoveryDirectoriesList());
    }

    /** The journal's directories below /lost+found. */
    List<RecoveryDirectory> directories() {
        return directories;
    }

    /** The substitute of a directory in which an inode was saved under this name; 0 if there is none. */
    long find(long directory, ByteString name, long inode) {
        for (RecoveryDirectory recovery : directories) {
            long substitute = changes.lookup(recovery.getInode(), nameOf(directory));
            if (inode != 0 && changes.lookup(substitute, name) == inode) {
                visited.add(directory);
                return substitute;
            }
        }
        return 0;
    }

    /** Returns the substitute of a directory for the files of one owner, creating it if necessary; 0 if that is impossible. */
    long substitute(long directory, Caller owner) {
        visited.add(directory);
        return directories.stream()
                .filter(recovery -> recovery.getOwner() == owner.getUid()
                        && changes.inode(recovery.getInode()).isPresent())
                .findFirst()
                // The usual name may be taken by a file, or by a directory of another user.
                .or(() -> create(NAME, owner))
                .or(() -> create(NAME + "-" + Long.toUnsignedString(journal.getId()), owner))
                .map(recovery -> ownedDirectory(recovery.getInode(), nameOf(directory), owner, PRIVATE))
                .orElse(0L);
    }

    private Optional<RecoveryDirectory> create(String top, Caller owner) {
        Inode root = changes.inode(InodeId.ROOT.value()).orElseThrow();
        Caller administrator =
                Caller.newBuilder().setUid(root.getUid()).setGid(root.getGid()).build();
        String user = Integer.toUnsignedString(owner.getUid());
        String incident = incident();
        long ofAll = ownedDirectory(root.getId(), ByteString.copyFromUtf8(top), administrator, PUBLIC);
        long ofUser = ownedDirectory(ofAll, ByteString.copyFromUtf8(user), owner, PRIVATE);
        long ofIncident = ownedDirectory(ofUser, ByteString.copyFromUtf8(incident), owner, PRIVATE);
        if (ofIncident == 0) {
            return Optional.empty();
        }
        RecoveryDirectory created = RecoveryDirectory.newBuilder()
                .setInode(ofIncident)
                .setOwner(owner.getUid())
                .setPath("/" + top + "/" + user + "/" + incident)
                .build();
        directories.add(created);
        report(created);
        return Optional.of(created);
    }

    private String incident() {
        String name =
                host.substring(0, Math.min(host.length(), HOST_LENGTH_MAX)).replaceAll("[^A-Za-z0-9.-]", "_");
        return name + "-" + TIME.format(Instant.EPOCH.plusNanos(journal.getRevokedNanos()));
    }

    private void report(RecoveryDirectory created) {
        List<RecoveryDirectory> all = new ArrayList<>(new NamesReader(changes.state()).recoveryDirectories());
        all.remove(created);
        all.add(created);
        NamesTables.RECOVERY_DIRECTORIES.put(
                changes.state(),
                RecoveryDirectoriesRecord.newBuilder()
                        .addAllDirectories(all.subList(Math.max(0, all.size() - REPORTED_MAX), all.size()))
                        .build());
    }

    /** Finds or creates a directory; 0 if the name belongs to anything but a directory of this owner. */
    private long ownedDirectory(long parent, ByteString name, Caller owner, int mode) {
        if (parent == 0) {
            return 0;
        }
        return changes.inode(changes.lookup(parent, name))
                .or(() -> changes.execute(NameOperation.newBuilder()
                                .setCaller(owner)
                                .setCreate(CreateOperation.newBuilder()
                                        .setParent(parent)
                                        .setName(name)
                                        .setType(InodeType.DIRECTORY)
                                        .setMode(mode)))
                        .map(NameOutcome::getInode))
                .filter(inode -> inode.getType() == InodeType.DIRECTORY && inode.getUid() == owner.getUid())
                .map(Inode::getId)
                .orElse(0L);
    }

    /** Removes the substitutes that the entry has left empty, and the journal's directories that contain nothing else. */
    void finish() {
        if (visited.isEmpty()) {
            return;
        }
        for (RecoveryDirectory recovery : directories) {
            visited.forEach(directory -> removeIfEmpty(recovery.getInode(), nameOf(directory)));
            String name = recovery.getPath().substring(recovery.getPath().lastIndexOf('/') + 1);
            changes.inode(recovery.getInode())
                    .ifPresent(inode -> removeIfEmpty(inode.getParent(), ByteString.copyFromUtf8(name)));
        }
        directories.removeIf(recovery -> changes.inode(recovery.getInode()).isEmpty());
    }

    private void removeIfEmpty(long parent, ByteString name) {
        var _ = changes.execute(NameOperation.newBuilder()
                .setRemoveDirectory(
                        RemoveDirectoryOperation.newBuilder().setParent(parent).setName(name)));
    }

    private static ByteString nameOf(long directory) {
        return ByteString.copyFromUtf8(Long.toUnsignedString(directory));
    }
}
