package io.dbfs.names.system;

import io.dbfs.common.InodeId;
import io.dbfs.common.SessionId;
import io.dbfs.names.state.NamesLimits;
import io.dbfs.names.state.NamesTables;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.names.state.NamesTransaction;
import io.dbfs.names.state.OrphanWaits;
import io.dbfs.proto.EndSessionCommand;
import io.dbfs.proto.EndSessionOutcome;
import io.dbfs.proto.OpenSessionCommand;
import io.dbfs.proto.OpenSessionReply;
import io.dbfs.proto.SessionRecord;
import java.util.List;
import java.util.Optional;

/** Commands that open and end sessions. */
public final class SessionCommands {
    private SessionCommands() {}

    /** The id is the command's number, so it is never 0 and never reused. */
    public static OpenSessionReply open(NamesTransaction transaction, OpenSessionCommand command) {
        NamesTables.SESSIONS.put(transaction.state(), new SessionId(transaction.number()), command.getSession());
        return OpenSessionReply.newBuilder().setSession(transaction.number()).build();
    }

    public static EndSessionOutcome end(NamesTransaction transaction, EndSessionCommand command) {
        SessionId id = new SessionId(command.getSession());
        Optional<SessionRecord> session = transaction.reader().session(id);
        if (session.isEmpty()) {
            return EndSessionOutcome.getDefaultInstance();
        }
        if (transaction.decidesLocally()) {
            NamesTables.SESSIONS.delete(transaction.state(), id);
            NamesTables.ORPHAN_WAITS.removeAll(transaction.state(), new Pair(id.value(), 0), 1);
            return EndSessionOutcome.getDefaultInstance();
        }
        return releaseAndEnd(transaction, id, session.get());
    }

    /** Releases a bounded number of orphans that the session may hold open; the last such command deletes the session. */
    private static EndSessionOutcome releaseAndEnd(NamesTransaction transaction, SessionId id, SessionRecord session) {
        List<InodeId> orphans = transaction.reader().orphansWaitingFor(id, NamesLimits.ORPHANS_PER_COMMAND + 1);
        boolean more = orphans.size() > NamesLimits.ORPHANS_PER_COMMAND;
        for (InodeId orphan : more ? orphans.subList(0, NamesLimits.ORPHANS_PER_COMMAND) : orphans) {
            OrphanWaits.release(transaction, id, orphan);
        }
        if (more) {
            SessionRecord ending = session.toBuilder().setEnding(true).build();
            NamesTables.SESSIONS.put(transaction.state(), id, ending);
        } else {
            NamesTables.SESSIONS.delete(transaction.state(), id);
        }
        return EndSessionOutcome.newBuilder().setMore(more).build();
    }
}
