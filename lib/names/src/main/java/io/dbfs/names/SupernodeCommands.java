package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.proto.ChangeSupernodesCommand;
import io.dbfs.proto.SupernodeRecord;

/** Commands on the list of processes that are to be the supernode. */
final class SupernodeCommands {
    private SupernodeCommands() {}

    static void change(NamesTransaction transaction, ChangeSupernodesCommand command) {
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
}
