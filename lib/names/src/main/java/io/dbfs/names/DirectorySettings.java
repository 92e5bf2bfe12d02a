package io.dbfs.names;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.PosixAcl;
import io.dbfs.common.fs.ObjectAccess;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.Caller;
import io.dbfs.proto.Inode;
import io.dbfs.proto.S3ObjectRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Detects the settings that would be lost if a directory were removed and created again. */
final class DirectorySettings {
    private static final int USUAL_MODE = 0755;
    private static final int SET_GID = 02000;

    private DirectorySettings() {}

    /** Whether a directory is no S3 marker, and has only what it inherits from its parent, its creator, the caller or the source of a copy. */
    static boolean isPlain(NamesReader names, InodeId id, Caller caller) {
        Inode directory = names.directory(id);
        Inode parent = names.directory(new InodeId(directory.getParent()));
        S3ObjectRecord record = names.xattr(id, ByteString.copyFromUtf8(ObjectAccess.RECORD_XATTR))
                .map(DirectorySettings::parse)
                .orElse(S3ObjectRecord.getDefaultInstance());
        return record.getEtag().isEmpty()
                && (belongsToCreator(directory, record, caller) || hasUsualOwner(directory, parent, caller))
                && hasInheritedAttributes(names, directory, parent, record)
                && directory.getFlags() == 0
                && directory.getMirrored() == parent.getMirrored()
                && directory.getStorageClass().equals(parent.getStorageClass())
                && !QuotaTable.hasLimits(names.quotas().of(QuotaTable.directory(id.value())))
                && names.security().exports().values().stream().noneMatch(export -> export.getRoot() == id.value());
    }

    private static S3ObjectRecord parse(ByteString value) {
        try {
            return S3ObjectRecord.parseFrom(value);
        } catch (InvalidProtocolBufferException overwrittenByRoot) {
            return S3ObjectRecord.getDefaultInstance();
        }
    }

    /** Whether a directory still belongs to the user whose key created it. */
    private static boolean belongsToCreator(Inode directory, S3ObjectRecord record, Caller caller) {
        if (record.hasCreatorUid()) {
            return directory.getUid() == record.getCreatorUid() && directory.getGid() == record.getCreatorGid();
        }
        // Deleted markers and older records name no creator, so only the caller's own group can be checked.
        return record.getImplicit() && !record.getEmptied() && directory.getUid() != caller.getUid();
    }

    private static boolean hasUsualOwner(Inode directory, Inode parent, Caller caller) {
        int newGroup = (parent.getMode() & SET_GID) != 0 ? parent.getGid() : caller.getGid();
        return directory.getUid() == caller.getUid()
                ? directory.getGid() == newGroup
                : directory.getUid() == parent.getUid() && directory.getGid() == parent.getGid();
    }

    /** Compares the mode and the extended attributes, which include the ACLs. */
    private static boolean hasInheritedAttributes(
            NamesReader names, Inode directory, Inode parent, S3ObjectRecord record) {
        Optional<PosixAcl> defaults =
                names.xattr(new InodeId(parent.getId()), AccessLists.DEFAULT).map(PosixAcl::parse);
        Map<ByteString, ByteString> inherited = new HashMap<>();
        defaults.ifPresent(acl -> inherited.put(AccessLists.DEFAULT, acl.toBytes()));
        defaults.filter(acl -> !acl.isMode()).ifPresent(acl -> inherited.put(AccessLists.ACCESS, acl.toBytes()));
        Map<ByteString, ByteString> actual = new HashMap<>(names.xattrs(new InodeId(directory.getId())));
        actual.remove(ByteString.copyFromUtf8(ObjectAccess.RECORD_XATTR));
        actual.remove(ByteString.copyFromUtf8(ObjectAccess.EMPTIED_XATTR));
        int mode = defaults.map(PosixAcl::permissions).orElse(USUAL_MODE) | (parent.getMode() & SET_GID);
        if (record.hasCopiedMode() && directory.getMode() == record.getCopiedMode()) {
            mode = record.getCopiedMode();
            inherited.remove(AccessLists.ACCESS);
            if (!record.getCopiedAcl().isEmpty()) {
                inherited.put(AccessLists.ACCESS, record.getCopiedAcl());
            }
        }
        return directory.getMode() == mode && actual.equals(inherited);
    }
}
