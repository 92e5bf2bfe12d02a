package io.dbfs.services.path;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.BearerToken;
import io.dbfs.proto.UserInfo;
import io.dbfs.proto.UserTokenInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The list of users as it was at one moment. Immutable. */
final class KnownUsers {
    private final long version;
    private final Map<String, ServiceUser> byName = new HashMap<>();
    private final Map<ByteString, Holder> byTokenHash = new HashMap<>();

    private final Map<String, String> namesByS3Key = new HashMap<>();

    /** @param expires of the token, in seconds since the epoch */
    private record Holder(ServiceUser user, long expires) {}

    /** @param version as the supernode counts it; 0: there is no list yet */
    KnownUsers(long version, List<UserInfo> users) {
        this.version = version;
        for (UserInfo user : users) {
            Set<Integer> groups = new HashSet<>(user.getGroupsList());
            groups.add(user.getGid());
            ServiceUser ids = new ServiceUser(user.getUid(), user.getGid(), groups);
            byName.put(user.getName(), ids);
            user.getS3KeysList().forEach(key -> namesByS3Key.put(key.getId(), user.getName()));
            for (UserTokenInfo token : user.getTokensList()) {
                byTokenHash.put(token.getHash(), new Holder(ids, token.getExpires()));
            }
        }
    }

    long version() {
        return version;
    }

    Optional<ServiceUser> named(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** The name of the user who has an S3 key. */
    Optional<String> withS3Key(String id) {
        return Optional.ofNullable(namesByS3Key.get(id));
    }

    /** The user of a token that has not expired. */
    Optional<ServiceUser> withToken(String text, long nowSeconds) {
        return Optional.ofNullable(byTokenHash.get(ByteString.copyFrom(BearerToken.hash(text))))
                .filter(holder -> holder.expires > nowSeconds)
                .map(Holder::user);
    }
}
