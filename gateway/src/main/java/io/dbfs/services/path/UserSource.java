package io.dbfs.services.path;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.GetS3SecretReply;
import io.dbfs.proto.GetS3SecretRequest;
import io.dbfs.proto.ListUsersReply;
import io.dbfs.proto.ListUsersRequest;
import io.dbfs.proto.UserInfo;
import io.dbfs.proto.UsersGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads the list of users from the supernode. Thread-safe; blocks. */
public final class UserSource implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Function<ListUsersRequest, ListUsersReply> supernode;
    private final Function<GetS3SecretRequest, GetS3SecretReply> secrets;
    private final Runnable close;
    private volatile boolean isEncryptedAtRest;

    /** @param close frees what {@code supernode} uses */
    UserSource(
            Function<ListUsersRequest, ListUsersReply> supernode,
            Function<GetS3SecretRequest, GetS3SecretReply> secrets,
            Runnable close) {
        this.secrets = secrets;
        this.supernode = supernode;
        this.close = close;
    }

    /**
     * The users of a system.
     *
     * @param supernodes returns host:port of each known supernode process
     * @param channels closed with this object
     */
    public static UserSource of(Supplier<List<String>> supernodes, Channels channels) {
        GroupCalls leader = new SystemGroups(supernodes, channels::control, RetryPolicy.of(TIMEOUT)).supernode();
        return new UserSource(
                request -> leader.call(UsersGrpc.getListUsersMethod(), request),
                request -> leader.call(UsersGrpc.getGetS3SecretMethod(), request),
                channels::close);
    }

    /**
     * The list as it is now.
     *
     * @param known returned again if it has not changed
     * @throws io.dbfs.common.FsException ETIMEDOUT if the supernode does not answer
     */
    KnownUsers read(KnownUsers known) {
        ListUsersReply page = supernode.apply(
                ListUsersRequest.newBuilder().setKnownVersion(known.version()).build());
        isEncryptedAtRest = page.getEncryptedAtRest();
        long version = page.getVersion();
        if (version == known.version()) {
            return known;
        }
        List<UserInfo> users = new ArrayList<>(page.getUsersList());
        while (!page.getNext().isEmpty()) {
            page = page(page.getNext());
            users.addAll(page.getUsersList());
        }
        // A change between two pages raises the version, so the list will be read again.
        return new KnownUsers(version, users);
    }

    /** Whether the system was encrypted at the last {@link #read}. */
    boolean isEncryptedAtRest() {
        return isEncryptedAtRest;
    }

    /** The secret of an S3 key; empty if the key has just been revoked. */
    Optional<String> s3Secret(String user, String id) {
        try {
            return Optional.of(secrets.apply(GetS3SecretRequest.newBuilder()
                            .setName(user)
                            .setId(id)
                            .build())
                    .getSecret());
        } catch (FsException e) {
            if (e.errno() == Errno.ENOENT) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private ListUsersReply page(ByteString after) {
        return supernode.apply(ListUsersRequest.newBuilder().setAfter(after).build());
    }

    @Override
    public void close() {
        close.run();
    }
}
