package io.dbfs.services.watch;

import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.ChangeCursor;
import io.dbfs.proto.ChangeCursor.Group;
import io.dbfs.rpc.leader.GroupLogs;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/** Encodes the positions in the logs of all groups as an opaque cursor for clients. Its first letter is the version. */
final class WatchCursor {
    private static final String VERSION = "A";

    private WatchCursor() {}

    static String format(Map<Integer, Group> groups) {
        ChangeCursor cursor = ChangeCursor.newBuilder()
                .addAllGroups(new TreeMap<>(groups).values())
                .build();
        return VERSION + Base64.getUrlEncoder().withoutPadding().encodeToString(cursor.toByteArray());
    }

    /** @throws FsException EINVAL if the text is not a cursor */
    static Map<Integer, Group> parse(String text) {
        try {
            if (!text.startsWith(VERSION)) {
                throw new IllegalArgumentException("version");
            }
            ChangeCursor cursor = ChangeCursor.parseFrom(Base64.getUrlDecoder().decode(text.substring(1)));
            Map<Integer, Group> groups = new TreeMap<>();
            cursor.getGroupsList().forEach(group -> groups.put(group.getCluster(), group));
            if (!groups.containsKey(GroupLogs.NAMES)) {
                throw new IllegalArgumentException("no position in the namespace");
            }
            return groups;
        } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
            throw new FsException(
                    Errno.EINVAL, "'" + text + "' is not a cursor (expected: a cursor printed by dbfs watch)");
        }
    }
}
