package io.dbfs.services.path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.security.BearerToken;
import io.dbfs.proto.GetS3SecretReply;
import io.dbfs.proto.ListUsersReply;
import io.dbfs.proto.ListUsersRequest;
import io.dbfs.proto.UserInfo;
import io.dbfs.proto.UserTokenInfo;
import java.time.Instant;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What a gateway knows about users, with a supernode that lists one on each page. */
final class UserDirectoryTest {
    private static final String TOKEN = "a token";
    private static final long EXPIRES = 5000;

    private final TreeMap<String, UserInfo> users = new TreeMap<>();
    private long version = 1;
    private int requests;
    private long nanos;
    private Instant now = Instant.ofEpochSecond(1000);
    private final UserDirectory directory = new UserDirectory(
            new UserSource(
                    this::list,
                    request -> GetS3SecretReply.newBuilder()
                            .setSecret("secret of " + request.getId())
                            .build(),
                    () -> {}),
            () -> nanos,
            () -> now);

    private ListUsersReply list(ListUsersRequest request) {
        requests++;
        ListUsersReply.Builder reply = ListUsersReply.newBuilder().setVersion(version);
        String next = users.higherKey(request.getAfter().toStringUtf8());
        if (request.getKnownVersion() == version || next == null) {
            return reply.build();
        }
        return reply.addUsers(users.get(next))
                .setNext(users.lastKey().equals(next) ? ByteString.EMPTY : ByteString.copyFromUtf8(next))
                .build();
    }

    private void add(String name, int uid, String token) {
        version++;
        users.put(
                name,
                UserInfo.newBuilder()
                        .setName(name)
                        .setUid(uid)
                        .setGid(100)
                        .addGroups(7)
                        .addTokens(UserTokenInfo.newBuilder()
                                .setHash(ByteString.copyFrom(BearerToken.hash(token)))
                                .setExpires(EXPIRES))
                        .build());
    }

    private static void assertUnknown(Executable question) {
        assertEquals(Errno.EACCES, assertThrows(FsException.class, question).errno());
    }

    @Test
    void usersAreFoundOnAllPages() {
        add("alice", 1000, TOKEN);
        add("bob", 2000, "another");
        ServiceUser alice = new ServiceUser(1000, 100, Set.of(100, 7));
        assertEquals(alice, directory.named("alice"));
        assertEquals(alice, directory.withToken(TOKEN));
        assertEquals(2000, directory.named("bob").uid());
        assertEquals(2, requests);
    }

    @Test
    void whoWasJustAddedIsKnownAtOnce() {
        assertUnknown(() -> directory.named("alice"));
        nanos++;
        add("alice", 1000, TOKEN);
        assertEquals(1000, directory.withToken(TOKEN).uid());
    }

    @Test
    void whoWasRemovedIsRefusedAfterTenSeconds() {
        add("alice", 1000, TOKEN);
        assertEquals(1000, directory.withToken(TOKEN).uid());
        users.clear();
        version++;
        nanos += TimeUnit.SECONDS.toNanos(11);
        assertUnknown(() -> directory.withToken(TOKEN));
        assertUnknown(() -> directory.named("alice"));
    }

    @Test
    void aTokenExpires() {
        add("alice", 1000, TOKEN);
        now = Instant.ofEpochSecond(EXPIRES - 1);
        assertEquals(1000, directory.withToken(TOKEN).uid());
        now = Instant.ofEpochSecond(EXPIRES);
        assertUnknown(() -> directory.withToken(TOKEN));
    }

    @Test
    void aListThatHasNotChangedIsNotSentAgain() {
        add("alice", 1000, TOKEN);
        add("bob", 2000, "another");
        ServiceUser before = directory.named("alice");
        requests = 0;
        nanos += TimeUnit.SECONDS.toNanos(11);
        assertEquals(before, directory.named("alice"));
        assertEquals(1, requests);
    }
}
