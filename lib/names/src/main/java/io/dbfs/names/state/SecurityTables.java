package io.dbfs.names.state;

import com.google.protobuf.ByteString;
import io.dbfs.machine.Codec;
import io.dbfs.machine.KeyCodec;
import io.dbfs.machine.KeySet;
import io.dbfs.machine.Singleton;
import io.dbfs.machine.Table;
import io.dbfs.proto.CapabilityKeysRecord;
import io.dbfs.proto.EncryptionRecord;
import io.dbfs.proto.ExportRecord;
import io.dbfs.proto.IdentityRecord;
import io.dbfs.proto.NodeKeysRecord;
import io.dbfs.proto.SecurityRecord;
import io.dbfs.proto.TokenRecord;
import io.dbfs.proto.TokenUseRecord;
import io.dbfs.proto.UserInfo;
import io.dbfs.proto.UserListRecord;

/** The tables of the authority, its tokens, certificates and users. Their tags are 20 to 39; {@link NamesTables} has the others. */
public final class SecurityTables {
    private static final KeyCodec<Long> NUMBER = KeyCodec.ofLong(number -> number, number -> number);

    public static final Singleton<SecurityRecord> SECURITY = new Singleton<>(20, Codec.of(SecurityRecord.parser()));
    /** The tokens, by a prefix of the hash of their secret. */
    public static final Table<Long, TokenRecord> TOKENS = new Table<>(21, NUMBER, Codec.of(TokenRecord.parser()));

    public static final Table<TokenUse, TokenUseRecord> TOKEN_USES = new Table<>(
            22,
            KeyCodec.of(NUMBER, TokenUse::token, KeyCodec.NAME, TokenUse::keyHash, TokenUse::new),
            Codec.of(TokenUseRecord.parser()));
    /** The identities, keyed by {@link #identity}. */
    public static final Table<ByteString, IdentityRecord> IDENTITIES =
            new Table<>(23, KeyCodec.NAME, Codec.of(IdentityRecord.parser()));
    /** Serial numbers of revoked certificates, as long as their records are kept. */
    public static final KeySet<Long> REVOKED = new KeySet<>(24, NUMBER);

    /** Users of the file services, by name. */
    public static final Table<ByteString, UserInfo> USERS = new Table<>(25, KeyCodec.NAME, Codec.of(UserInfo.parser()));

    public static final Singleton<UserListRecord> USER_LIST = new Singleton<>(26, Codec.of(UserListRecord.parser()));

    /** The keys that sign capabilities. */
    public static final Singleton<CapabilityKeysRecord> CAPABILITY_KEYS =
            new Singleton<>(27, Codec.of(CapabilityKeysRecord.parser()));

    /** The exports by name. */
    public static final Table<ByteString, ExportRecord> EXPORTS =
            new Table<>(29, KeyCodec.NAME, Codec.of(ExportRecord.parser()));

    /** Present if the system is encrypted at rest. */
    public static final Singleton<EncryptionRecord> ENCRYPTION =
            new Singleton<>(30, Codec.of(EncryptionRecord.parser()));

    /** The wrapping keys of storage nodes, by member. */
    public static final Table<ByteString, NodeKeysRecord> NODE_KEYS =
            new Table<>(31, KeyCodec.NAME, Codec.of(NodeKeysRecord.parser()));

    private SecurityTables() {}

    /** Returns whether a key of the state belongs to one of these tables. */
    public static boolean owns(byte[] key) {
        return key[0] >= 20 && key[0] <= 39;
    }

    /** The key of an identity: {@code ROLE/NAME}. */
    public static ByteString identity(String role, String name) {
        return ByteString.copyFromUtf8(role + "/" + name);
    }

    /** The id of a token, by the hash of its secret. */
    public static long tokenId(ByteString secretHash) {
        return secretHash.asReadOnlyByteBuffer().getLong();
    }

    /** One use of a token, identified by the hash of the user's public key. */
    public record TokenUse(long token, ByteString keyHash) {}
}
