package io.dbfs.names.system;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.ExpectMountCommand;
import io.dbfs.proto.ExpectedMount;
import io.dbfs.proto.ExpectedMountsRecord;
import java.util.ArrayList;
import java.util.List;

/** Maintains the list of persistent mounts. A mount that is limited to an export can change only its own entries. */
public final class ExpectedMounts {
    public static final int MOUNTS_PER_HOLDER_MAX = 16;
    public static final int MOUNT_BYTES_MAX = 1024;
    /** Enough for about 20,000 mounts with names of typical length. */
    static final int RECORD_BYTES_MAX = 1 << 20;

    private ExpectedMounts() {}

    public static void change(NamesTransaction transaction, ExpectMountCommand command) {
        List<ExpectedMount> mounts = new ArrayList<>(transaction.reader().expectedMounts());
        ExpectedMount mount = command.getMount();
        if (command.getExpected()) {
            add(mounts, mount);
        } else if (!mounts.removeIf(other -> selects(mount, other))) {
            String place = mount.getMountPoint().isEmpty() ? "" : " at " + mount.getMountPoint();
            throw new FsException(Errno.ENOENT, "host " + mount.getHost() + " has no persistent mount" + place);
        }
        ExpectedMountsRecord record =
                ExpectedMountsRecord.newBuilder().addAllMounts(mounts).build();
        if (record.getSerializedSize() > RECORD_BYTES_MAX) {
            throw new FsException(
                    Errno.ENOSPC,
                    "too many persistent mounts; remove those of retired hosts with: dbfs health forget HOST");
        }
        NamesTables.EXPECTED_MOUNTS.put(transaction.state(), record);
    }

    private static void add(List<ExpectedMount> mounts, ExpectedMount mount) {
        if (mount.getHost().isEmpty()
                || mount.getMountPoint().isEmpty()
                || mount.getSerializedSize() > MOUNT_BYTES_MAX) {
            throw new FsException(
                    Errno.EINVAL,
                    "invalid persistent mount (expected: a host and a mount point of at most " + MOUNT_BYTES_MAX
                            + " bytes)");
        }
        if (mounts.contains(mount)) {
            return;
        }
        String holder = mount.getHolder();
        if (!holder.isEmpty()
                && mounts.stream()
                                .filter(other -> other.getHolder().equals(holder))
                                .count()
                        >= MOUNTS_PER_HOLDER_MAX) {
            throw new FsException(
                    Errno.ENOSPC,
                    holder + " has too many persistent mounts (expected: at most " + MOUNTS_PER_HOLDER_MAX + ")");
        }
        mounts.add(mount);
    }

    /** An empty mount point or holder in the pattern matches any. */
    private static boolean selects(ExpectedMount pattern, ExpectedMount mount) {
        return pattern.getHost().equals(mount.getHost())
                && (pattern.getMountPoint().isEmpty() || pattern.getMountPoint().equals(mount.getMountPoint()))
                && (pattern.getHolder().isEmpty() || pattern.getHolder().equals(mount.getHolder()));
    }
}
