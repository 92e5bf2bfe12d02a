package io.dbfs.supernode.export;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.common.security.CapabilityKeys;
import io.dbfs.common.security.CapabilitySubject;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.names.state.NamesReader;
import io.dbfs.supernode.authority.SharedSecrets;

/** Signs file capabilities for a mount that is limited to an export, based on one state. */
final class ExportSigner {
    private final ExportScope scope;
    private final CapabilityKeys keys;
    private final PeerIdentity holder;

    private ExportSigner(ExportScope scope, CapabilityKeys keys, PeerIdentity holder) {
        this.scope = scope;
        this.keys = keys;
        this.holder = holder;
    }

    /** Fails with EACCES if the holder's export is not for it any more, and with EIO if this process has no keys. */
    static ExportSigner of(NamesReader names, ExportScope.Holder holder, SharedSecrets secrets) {
        return new ExportSigner(holder.in(names), secrets.open(names.security()), holder.identity());
    }

    /** The capability for a file, or for {@link CapabilitySubject#NEW_CHUNKS}; empty if there is no right. */
    ByteString sign(InodeId file) {
        if (file.equals(CapabilitySubject.NEW_CHUNKS)) {
            return scope.rules().getReadOnly()
                    ? ByteString.EMPTY
                    : sign(CapabilitySubject.newChunks(), FileRight.WRITE);
        }
        FileRight right = scope.right(file);
        return right == FileRight.NONE ? ByteString.EMPTY : sign(CapabilitySubject.file(file), right);
    }

    private ByteString sign(CapabilitySubject subject, FileRight right) {
        return ByteString.copyFrom(keys.sign(subject, right == FileRight.WRITE, holder, CapabilityKeys.FILE_LIFETIME)
                .encoded());
    }

    /** Signs the right to read a file in a snapshot, from which this signer must have been made. Empty if the caller has none. */
    ByteString signInSnapshot(InodeId file, long epoch) {
        return scope.right(file) == FileRight.NONE
                ? ByteString.EMPTY
                : sign(CapabilitySubject.file(file, epoch), FileRight.READ);
    }
}
