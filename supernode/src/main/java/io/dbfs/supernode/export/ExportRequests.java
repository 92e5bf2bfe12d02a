package io.dbfs.supernode.export;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.access.VolumeExportName;
import io.dbfs.common.security.AddressRange;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.AddExportCommand;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.EntryRecord;
import io.dbfs.proto.ExportInfo;
import io.dbfs.proto.ExportRecord;
import io.dbfs.proto.ExportRules;
import io.dbfs.proto.RemoveExportCommand;
import io.dbfs.proto.SecurityCommand;
import io.dbfs.proto.SecurityOutcome;
import io.dbfs.supernode.authority.RequestChecks;
import io.dbfs.supernode.group.SupernodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Creates, lists and removes exports. Invalid requests fail with EINVAL. Thread-safe. */
final class ExportRequests {
    private static final byte SEPARATOR = '/';
    private static final int RANGES_MAX = 100;

    private final SupernodeState state;

    ExportRequests(SupernodeState state) {
        this.state = state;
    }

    /** Makes an export. */
    CompletableFuture<SecurityOutcome> create(@Nullable PeerIdentity caller, CreateExportRequest request) {
        RequestChecks.requireName(request.getName());
        VolumeExportPolicy.requireRight(caller, request.getName());
        RequestChecks.require(
                request.getRules().getFromCount() <= RANGES_MAX,
                "address ranges: " + request.getRules().getFromCount(),
                "at most " + RANGES_MAX);
        for (String range : request.getRules().getFromList()) {
            requireRange(range);
        }
        return state.readCurrent(0, names -> checkedRoot(names, request))
                .thenCompose(root -> state.security(SecurityCommand.newBuilder()
                        .setAddExport(AddExportCommand.newBuilder()
                                .setName(request.getName())
                                .setExport(ExportRecord.newBuilder()
                                        .setRoot(root.value())
                                        .setRules(request.getRules())))));
    }

    private static InodeId checkedRoot(NamesReader names, CreateExportRequest request) {
        InodeId root = locate(names, request.getPath());
        if (VolumeExportName.matches(request.getName())) {
            VolumeExportPolicy.requireValid(
                    request, root, names.security().exports().keySet());
        }
        return root;
    }

    private static void requireRange(String range) {
        try {
            var _ = AddressRange.parse(range);
        } catch (IllegalArgumentException e) {
            throw new FsException(Errno.EINVAL, String.valueOf(e.getMessage()), e);
        }
    }

    /** The directory at a path. */
    private static InodeId locate(NamesReader names, ByteString path) {
        RequestChecks.require(
                !path.isEmpty() && path.byteAt(0) == SEPARATOR,
                "path: " + path.toStringUtf8(),
                "a path that begins with /");
        InodeId current = InodeId.ROOT;
        for (ByteString name : names(path)) {
            var _ = names.directory(current);
            Optional<EntryRecord> entry = names.entry(current, name);
            current = entry.map(found -> new InodeId(found.getInode()))
                    .orElseThrow(() -> new FsException(
                            Errno.ENOENT, "there is no directory " + path.toStringUtf8() + " (create it first)"));
        }
        var _ = names.directory(current);
        return current;
    }

    private static List<ByteString> names(ByteString path) {
        List<ByteString> names = new ArrayList<>();
        int start = 0;
        for (int end = 0; end <= path.size(); end++) {
            if (end == path.size() || path.byteAt(end) == SEPARATOR) {
                if (end > start) {
                    names.add(path.substring(start, end));
                }
                start = end + 1;
            }
        }
        return names;
    }

    /** Removes an export; ENOENT. */
    CompletableFuture<SecurityOutcome> remove(@Nullable PeerIdentity caller, String name) {
        RequestChecks.requireName(name);
        VolumeExportPolicy.requireRight(caller, name);
        return state.security(SecurityCommand.newBuilder()
                .setRemoveExport(RemoveExportCommand.newBuilder().setName(name)));
    }

    /** All exports with the paths that their directories have now. */
    CompletableFuture<List<ExportInfo>> list() {
        return state.read(names -> names.security().exports().entrySet().stream()
                .map(export -> ExportInfo.newBuilder()
                        .setName(export.getKey())
                        .setPath(names.index()
                                .path(new InodeId(export.getValue().getRoot()))
                                .orElse(ByteString.EMPTY))
                        .setRules(export.getValue().getRules())
                        .build())
                .toList());
    }

    /**
     * Lets the storage driver manage the exports of volumes with a mount's certificate. The name of such an export determines its directory
     * and its rules, so removing it and creating it again cannot widen anybody's access.
     */
    private static final class VolumeExportPolicy {
        /** Leaves room for administrators' exports. Checked before the command is proposed, so concurrent requests can exceed it. */
        private static final int VOLUME_EXPORTS_MAX = 900;

        private VolumeExportPolicy() {}

        /** Fails with EACCES unless the caller may create and remove the export of this name. */
        static void requireRight(@Nullable PeerIdentity caller, String name) {
            boolean allowed = caller != null
                    && (caller.role().administers() || (!caller.isLimited() && VolumeExportName.matches(name)));
            if (!allowed) {
                throw new FsException(Errno.EACCES, "only an administrator may create or remove the export " + name);
            }
        }

        /** Checks a request for a volume's export. Applies to administrators too: a mount could remove their rules. */
        static void requireValid(CreateExportRequest request, InodeId directory, Set<String> existing) {
            String name = request.getName();
            RequestChecks.require(
                    name.equals(VolumeExportName.of(directory))
                            && request.getRules().equals(ExportRules.getDefaultInstance()),
                    "name: " + name,
                    "another name; csi-INODE is reserved for an export of that inode without rules");
            long count = existing.stream().filter(VolumeExportName::matches).count();
            if (count >= VOLUME_EXPORTS_MAX && !existing.contains(name)) {
                throw new FsException(
                        Errno.EUSERS, count + " exports of volumes (expected: fewer than " + VOLUME_EXPORTS_MAX + ")");
            }
        }
    }
}
