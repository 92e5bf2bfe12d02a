package io.dbfs.supernode.authority;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.CapabilityKey;
import io.dbfs.common.security.CapabilityKeys;
import io.dbfs.common.security.SecretBox;
import io.dbfs.names.state.SecurityReader;
import io.dbfs.proto.AddCapabilityKeyCommand;
import io.dbfs.proto.CapabilityKeyRecord;
import io.dbfs.proto.SecurityCommand;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * The keys that sign capabilities, in the replicated state. They are encrypted as the authorities' private keys are. Thread-safe.
 */
public final class SharedSecrets {
    private final AuthorityKeys authority;
    private final InstantSource clock;
    private final CapabilityKeys opened;

    public SharedSecrets(AuthorityKeys authority, InstantSource clock) {
        this.authority = authority;
        this.clock = clock;
        this.opened = new CapabilityKeys(clock);
    }

    /** The keys of a state; EIO without the group key. */
    public synchronized CapabilityKeys open(SecurityReader security) {
        if (newest(security) != opened.newest()) {
            opened.replace(list(security));
        }
        return opened;
    }

    /** The keys themselves, the newest last; EIO without the group key. */
    public List<CapabilityKey> list(SecurityReader security) {
        return security.capabilityKeys().stream()
                .flatMap(record -> secret(record).stream().map(secret -> new CapabilityKey(record.getNumber(), secret)))
                .toList();
    }

    /** Empty if it was encrypted with a group key that is lost. */
    private Optional<byte[]> secret(CapabilityKeyRecord record) {
        return authority.openSecret(record.getSealedSecret(), owner(record.getNumber()));
    }

    /** Number of the newest key of a state; 0 if there is none. */
    public static int newest(SecurityReader security) {
        List<CapabilityKeyRecord> records = security.capabilityKeys();
        return records.isEmpty() ? 0 : records.get(records.size() - 1).getNumber();
    }

    private static ByteString owner(int number) {
        return ByteString.copyFromUtf8("capability key " + number);
    }

    /** The command that adds the next key, if it is time; EIO without the group key. */
    Optional<SecurityCommand.Builder> rotation(SecurityReader security) {
        if (security.authorities().isEmpty()) {
            return Optional.empty();
        }
        List<CapabilityKeyRecord> records = security.capabilityKeys();
        long now = clock.instant().getEpochSecond();
        boolean current = !records.isEmpty() && isCurrent(records.get(records.size() - 1), now);
        return current ? Optional.empty() : Optional.of(successor(security));
    }

    private boolean isCurrent(CapabilityKeyRecord newest, long now) {
        // A key that was created while the clock was ahead is replaced too.
        return Math.abs(now - newest.getCreated()) < CapabilityKeys.ROTATION.toSeconds()
                && secret(newest).isPresent();
    }

    /** The command that adds the next key; EIO without the group key. */
    SecurityCommand.Builder successor(SecurityReader security) {
        int number = newest(security) + 1;
        ByteString secret = authority.sealSecret(SecretBox.random(CapabilityKey.SECRET_BYTES), owner(number));
        return SecurityCommand.newBuilder()
                .setAddCapabilityKey(AddCapabilityKeyCommand.newBuilder()
                        .setKey(CapabilityKeyRecord.newBuilder()
                                .setNumber(number)
                                .setSealedSecret(secret)
                                .setCreated(clock.instant().getEpochSecond())));
    }
}
