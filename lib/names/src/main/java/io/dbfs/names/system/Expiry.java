package io.dbfs.names.system;

import com.google.protobuf.ByteString;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.names.state.SecurityTables.TokenUse;
import io.dbfs.proto.RemoveExpiredCommand;

/** Deletes expired security records. */
final class Expiry {
    private Expiry() {}

    /**
     * Checks the tokens and identities that the leader has selected against the log's time, and removes the expired
     * ones.
     */
    static void remove(Transaction state, RemoveExpiredCommand command) {
        long now = SecurityCommands.now(state);
        boolean retains = Retention.applies(state.at());
        Retention retention = Retention.at(state.at());
        boolean trustChanges = !retains && Authorities.removeExpired(state, now);
        for (long token : command.getTokensList()) {
            boolean expired = SecurityTables.TOKENS
                    .get(state, token)
                    .filter(found -> retains ? retention.isOver(found) : found.getExpires() <= now)
                    .isPresent();
            if (expired) {
                removeToken(state, token);
            }
        }
        for (String identity : command.getIdentitiesList()) {
            trustChanges |= IssuedCertificates.removeExpired(state, ByteString.copyFromUtf8(identity), now);
        }
        if (trustChanges) {
            Authorities.changeTrust(state);
        }
    }

    /** Removes a token and the records of its uses. */
    static void removeToken(Transaction state, long token) {
        SecurityTables.TOKENS.delete(state, token);
        SecurityTables.TOKEN_USES.deleteAll(state, new TokenUse(token, ByteString.EMPTY), 1);
    }
}
