package io.dbfs.names.system;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.machine.KvStore;
import io.dbfs.machine.MessageCommand;
import io.dbfs.machine.Proposal;
import io.dbfs.machine.StateView;
import io.dbfs.machine.memory.LocalGroup;
import io.dbfs.machine.memory.MemoryKvStore;
import io.dbfs.machine.runtime.LogState;
import io.dbfs.names.SupernodeMachine;
import io.dbfs.names.state.NamesReader;
import io.dbfs.names.state.SecurityReader;
import io.dbfs.names.state.SecurityTables;
import io.dbfs.proto.AddAuthorityCommand;
import io.dbfs.proto.AddTokenCommand;
import io.dbfs.proto.AuthorityRecord;
import io.dbfs.proto.CertifyAgainCommand;
import io.dbfs.proto.CertifyJoinerCommand;
import io.dbfs.proto.NamesCommand;
import io.dbfs.proto.RemoveExpiredCommand;
import io.dbfs.proto.RevokeIdentityCommand;
import io.dbfs.proto.SecurityCommand;
import io.dbfs.proto.SecurityOutcome;
import io.dbfs.proto.TokenRecord;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** The authority's commands on an in-memory state, with a clock that tests set. Secrets and keys are their own hashes. */
final class AuthorityFixture implements AutoCloseable {
    /** Lifetime of certificates, in seconds. */
    static final long LIFETIME = 1_000_000;

    private static final long STEP = LogState.ELAPSED_STEP_MAX.toSeconds();

    /** Seconds since the epoch. */
    private long now = 1_000_000_000;

    private final LocalGroup group =
            new LocalGroup(new SupernodeMachine(), new MemoryKvStore(), () -> Instant.ofEpochSecond(now));

    long now() {
        return now;
    }

    /** Lets time pass while the system commits entries, so that the log's elapsed time follows. */
    void pass(long seconds) {
        for (long left = seconds; left > 0; left -= STEP) {
            tick();
            now += Math.min(left, STEP);
        }
        tick();
    }

    /** Sets the clock, or lets time pass while the system is off. */
    void jump(long seconds) {
        now += seconds;
        tick();
    }

    private void tick() {
        apply(SecurityCommand.newBuilder().setRemoveExpired(RemoveExpiredCommand.getDefaultInstance()));
    }

    /** At least 8 bytes; the first of them make a token's id. */
    static ByteString hash(String name) {
        return ByteString.copyFromUtf8(name + ", hashed");
    }

    SecurityOutcome addAuthority(String name, String predecessor) {
        return apply(SecurityCommand.newBuilder()
                .setAddAuthority(AddAuthorityCommand.newBuilder()
                        .setSystem("s")
                        .setAuthority(AuthorityRecord.newBuilder().setKeyHash(hash(name)))
                        .setPredecessor(predecessor.isEmpty() ? ByteString.EMPTY : hash(predecessor))
                        .setPredecessorsUntil(now + LIFETIME)));
    }

    /** For the roles node and mount. */
    SecurityOutcome addToken(String secret, String name, int uses) {
        return apply(SecurityCommand.newBuilder()
                .setAddToken(AddTokenCommand.newBuilder()
                        .setToken(TokenRecord.newBuilder()
                                .setSecretHash(hash(secret))
                                .addAllRoles(List.of("node", "mount"))
                                .setName(name)
                                .setUses(uses)
                                .setCreated(now)
                                .setExpires(now + 3600))));
    }

    SecurityOutcome join(String secret, String key, String role, String name) {
        return apply(SecurityCommand.newBuilder()
                .setCertifyJoiner(CertifyJoinerCommand.newBuilder()
                        .setSecretHash(hash(secret))
                        .setKeyHash(hash(key))
                        .setRole(role)
                        .setName(name)
                        .setExpires(now + LIFETIME)));
    }

    SecurityOutcome renew(String role, String name, String key) {
        return apply(SecurityCommand.newBuilder()
                .setCertifyAgain(CertifyAgainCommand.newBuilder()
                        .setRole(role)
                        .setName(name)
                        .setKeyHash(hash(key))
                        .setExpires(now + LIFETIME)));
    }

    SecurityOutcome revoke(String role, String name) {
        return apply(SecurityCommand.newBuilder()
                .setRevokeIdentity(
                        RevokeIdentityCommand.newBuilder().setRole(role).setName(name)));
    }

    void removeExpired(String secret, String identity) {
        Errnos.assertDone(apply(SecurityCommand.newBuilder()
                .setRemoveExpired(RemoveExpiredCommand.newBuilder()
                        .addTokens(SecurityTables.tokenId(hash(secret)))
                        .addIdentities(identity))));
    }

    SecurityOutcome apply(SecurityCommand.Builder command) {
        NamesCommand entry = NamesCommand.newBuilder().setSecurity(command).build();
        return group.propose(Proposal.idempotent(new MessageCommand<>(entry, SecurityOutcome.getDefaultInstance())))
                .join();
    }

    <R> R read(Function<SecurityReader, R> question) {
        try (StateView view = group.view(KvStore.NEWEST)) {
            return question.apply(new NamesReader(view).security());
        }
    }

    @Override
    public void close() {
        group.close();
    }

    /** What outcomes say. */
    static final class Errnos {
        private Errnos() {}

        /** Returns the serial number of the certificate. */
        static long assertDone(SecurityOutcome outcome) {
            assertRefused(0, outcome);
            return outcome.getCertificate().getSerial();
        }

        static void assertRefused(Errno errno, SecurityOutcome outcome) {
            assertRefused(errno.code(), outcome);
        }

        private static void assertRefused(int errno, SecurityOutcome outcome) {
            if (outcome.getRefusal().getErrno() != errno) {
                throw new AssertionError("errno " + errno + " expected: " + outcome);
            }
        }
    }
}
