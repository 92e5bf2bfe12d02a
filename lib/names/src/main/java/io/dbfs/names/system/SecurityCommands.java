package io.dbfs.names.system;

import io.dbfs.machine.Transaction;
import io.dbfs.proto.SecurityCommand;
import io.dbfs.proto.SecurityOutcome;
import java.util.concurrent.TimeUnit;

/** Applies the commands of {@code security_internal.proto}, which documents them. Refusals are thrown as FsException. */
public final class SecurityCommands {
    private SecurityCommands() {}

    /** Applies one command. */
    public static SecurityOutcome apply(Transaction state, SecurityCommand command) {
        SecurityOutcome.Builder outcome = SecurityOutcome.newBuilder();
        switch (command.getCommandCase()) {
            case ADD_AUTHORITY -> Authorities.add(state, command.getAddAuthority());
            case ADD_TOKEN -> Tokens.add(state, command.getAddToken().getToken());
            case REMOVE_TOKEN -> Tokens.remove(state, command.getRemoveToken().getId());
            case CERTIFY_JOINER -> outcome.setCertificate(Tokens.join(state, command.getCertifyJoiner()));
            case CERTIFY_AGAIN -> outcome.setCertificate(IssuedCertificates.renew(state, command.getCertifyAgain()));
            case REVOKE_IDENTITY -> {
                String role = command.getRevokeIdentity().getRole();
                String name = command.getRevokeIdentity().getName();
                outcome.addAllRevokedSerials(IssuedCertificates.revoke(state, role, name));
            }
            case ALLOW_PLAIN ->
                Authorities.allowPlain(state, command.getAllowPlain().getAllowed());
            case REMOVE_EXPIRED -> Expiry.remove(state, command.getRemoveExpired());
            case ADD_USER -> UserAccounts.add(state, command.getAddUser());
            case REMOVE_USER ->
                UserAccounts.remove(state, command.getRemoveUser().getName());
            case CHANGE_USER_TOKENS -> UserAccounts.changeTokens(state, command.getChangeUserTokens());
            case CHANGE_S3_KEYS -> UserAccounts.changeS3Keys(state, command.getChangeS3Keys());
            case ADD_CAPABILITY_KEY ->
                SharedKeys.add(state, command.getAddCapabilityKey().getKey());
            case ADD_EXPORT -> ExportCommands.add(state, command.getAddExport());
            case REMOVE_EXPORT ->
                ExportCommands.remove(state, command.getRemoveExport().getName());
            case COMMAND_NOT_SET -> throw new IllegalStateException("command of a newer version");
        }
        return outcome.build();
    }

    /** Time of the command, in seconds since the epoch. */
    static long now(Transaction state) {
        return TimeUnit.NANOSECONDS.toSeconds(state.at().timeNanos());
    }
}
