package io.dbfs.names.system;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.FindingMute;
import io.dbfs.proto.FindingMutesRecord;
import io.dbfs.proto.MuteFindingsCommand;
import java.util.ArrayList;
import java.util.List;

/** Commands that hide findings of the health checks for some time. */
public final class FindingMutes {
    private static final int MUTES_MAX = 1000;

    private FindingMutes() {}

    public static void mute(NamesTransaction transaction, MuteFindingsCommand command) {
        FindingMute mute = command.getMute();
        List<FindingMute> mutes = new ArrayList<>(transaction.reader().findingMutes());
        mutes.removeIf(other -> other.getUntilMillis() <= command.getNowMillis()
                || (other.getCode().equals(mute.getCode()) && other.getSubject().equals(mute.getSubject())));
        if (mute.getUntilMillis() > command.getNowMillis()) {
            if (mutes.size() >= MUTES_MAX) {
                throw new FsException(
                        Errno.ENOSPC, "mutes: " + (mutes.size() + 1) + " (expected: at most " + MUTES_MAX + ")");
            }
            mutes.add(mute);
        }
        NamesTables.FINDING_MUTES.put(
                transaction.state(),
                FindingMutesRecord.newBuilder().addAllMutes(mutes).build());
    }
}
