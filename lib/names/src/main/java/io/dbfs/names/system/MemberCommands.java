package io.dbfs.names.system;

import com.google.protobuf.ByteString;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.AssignSystemIdCommand;
import io.dbfs.proto.ChangeSupernodesCommand;
import io.dbfs.proto.SupernodeRecord;

/** Commands on the supernode's member processes and the ID of their system. */
public final class MemberCommands {
    private MemberCommands() {}

    public static void change(NamesTransaction transaction, ChangeSupernodesCommand command) {
        if (command.getInitial() && !transaction.reader().supernodes().isEmpty()) {
            return;
        }
        for (SupernodeRecord supernode : command.getPutList()) {
            NamesTables.SUPERNODES.put(
                    transaction.state(), ByteString.copyFromUtf8(supernode.getRaftAddress()), supernode);
        }
        for (String raftAddress : command.getForgetList()) {
            NamesTables.SUPERNODES.delete(transaction.state(), ByteString.copyFromUtf8(raftAddress));
        }
    }

    /** Assigns the ID that all members share, unless the system already has one. */
    public static void assignSystemId(NamesTransaction transaction, AssignSystemIdCommand command) {
        if (transaction.namespace().getSystemId().isEmpty()
                && transaction.state().at().level() >= FeatureLevel.RELEASE_0_3) {
            transaction.namespace().setSystemId(command.getSystemId());
        }
    }
}
