package io.dbfs.supernode.quota;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.NameOperation;
import io.dbfs.proto.Quota;
import io.dbfs.supernode.export.ExportScope;
import java.util.List;

/**
 * Refuses new inodes to the mount of an export whose quota is far exceeded. Mounts enforce quotas themselves, so this only concerns one
 * that does not, such as that of an earlier release.
 */
public record ExportBackstop(Usage usage) {
    private static final double TOLERATED = 1.1;

    /** Fails with EDQUOT if an operation would create an inode in such an export. */
    public void admit(ExportScope scope, NamesReader names, NameOperation operation) {
        if ((!operation.hasCreate() && !operation.hasCreateUnnamed())
                || names.quotas().settings().getDirectories() == 0) {
            return;
        }
        List<Quota> quotas = names.quotas().above(new InodeId(scope.view().getRoot()));
        if (usage.read(counted ->
                quotas.stream().anyMatch(quota -> QuotaTable.fullness(Usage.of(quota, counted)) > TOLERATED))) {
            throw new FsException(Errno.EDQUOT, "the export has exceeded its quota; delete files, or raise the limit");
        }
    }
}
