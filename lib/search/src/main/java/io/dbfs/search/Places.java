package io.dbfs.search;

import com.google.protobuf.ByteString;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.proto.Inode;
import io.dbfs.proto.Viewer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which directories of a tree a user may be able to list. It caches the answers for one query, so that each
 * directory is checked once. Used by one thread.
 */
final class Places {
    private static final ByteString ACCESS_LIST = ByteString.copyFromUtf8("system.posix_acl_access");
    private static final int READ_AND_EXECUTE = 05;
    private static final int GROUP_SHIFT = 3;
    private static final int OWNER_SHIFT = 6;
    /** Deeper than any path. */
    private static final int DEPTH_MAX = 10_000;

    /** The remembered directories are forgotten at this number, at which they take about 1 MiB. */
    private static final int REMEMBERED_MAX = 16_384;

    private final long top;
    private final NamesReader names;
    private final Optional<Viewer> viewer;
    private final Map<Long, Boolean> known = new HashMap<>();

    /** @param below 0: everywhere */
    Places(NamesReader names, long below, Optional<Viewer> viewer) {
        this.names = names;
        this.viewer = viewer.filter(user -> user.getUid() != 0);
        this.top = below == 0 ? InodeId.ROOT.value() : below;
        forget();
    }

    private void forget() {
        known.clear();
        // The ancestors do not matter, because the caller has access to the directory that it names.
        known.put(top, true);
        known.putIfAbsent(InodeId.ROOT.value(), false);
    }

    /** Returns whether the names in this directory may be returned. */
    boolean contains(long directory) {
        if (known.size() >= REMEMBERED_MAX) {
            forget();
        }
        List<Long> passed = new ArrayList<>();
        long current = directory;
        Boolean found = known.get(current);
        while (found == null) {
            passed.add(current);
            Optional<Inode> inode = current == 0 ? Optional.empty() : names.inode(new InodeId(current));
            if (inode.isEmpty() || !isOpen(inode.get()) || passed.size() > DEPTH_MAX) {
                found = false;
            } else {
                current = inode.get().getParent();
                found = known.get(current);
            }
        }
        for (long each : passed) {
            known.put(each, found);
        }
        return found;
    }

    /** An ACL may permit more than the mode. The caller checks that. */
    private boolean isOpen(Inode directory) {
        if (viewer.isEmpty()) {
            return true;
        }
        int shift = 0;
        if (viewer.get().getUid() == directory.getUid()) {
            shift = OWNER_SHIFT;
        } else if (viewer.get().getGidsList().contains(directory.getGid())) {
            shift = GROUP_SHIFT;
        }
        return ((directory.getMode() >> shift) & READ_AND_EXECUTE) == READ_AND_EXECUTE
                || (directory.getHasXattrs()
                        && names.xattr(new InodeId(directory.getId()), ACCESS_LIST)
                                .isPresent());
    }
}
