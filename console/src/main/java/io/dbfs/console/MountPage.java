package io.dbfs.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.json.JsonText;
import io.dbfs.admin.status.HealthAdmin.ActivityView;
import io.dbfs.proto.ActivityGrouping;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.ListLocksRequest;
import io.dbfs.proto.ListedLock;
import io.dbfs.proto.LockMode;
import io.dbfs.proto.LocksGrpc;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Shows the mounts of the system, their activity and their locks. */
record MountPage(AdminClient admin) {
    String read(StatusCache.Entry status) {
        Map<String, ActivityView> busy = admin.health().activity(ActivityGrouping.BY_MOUNT).stream()
                .collect(Collectors.toMap(ActivityView::subject, Function.identity()));
        JsonArray mounts = status.json().getAsJsonArray("mounts").deepCopy();
        for (JsonElement element : mounts) {
            JsonObject mount = element.getAsJsonObject();
            String subject = mount.get("host").getAsString() + ":"
                    + mount.get("mount_point").getAsString();
            ActivityView activity = busy.get(subject);
            if (activity != null) {
                mount.add("activity", JsonText.tree(activity));
            }
        }
        JsonObject page = new JsonObject();
        page.add("mounts", mounts);
        page.add("locks", locks(status.reply()));
        return page.toString();
    }

    private JsonArray locks(GetStatusReply status) {
        JsonArray locks = new JsonArray();
        for (ClusterStatus cluster : status.getClustersList()) {
            admin.access()
                    .cluster(cluster, LocksGrpc.getListLocksMethod(), ListLocksRequest.getDefaultInstance())
                    .getLocksList()
                    .forEach(lock -> locks.add(describe(cluster.getName(), lock)));
        }
        return locks;
    }

    private static JsonObject describe(String cluster, ListedLock lock) {
        JsonObject row = new JsonObject();
        row.addProperty("cluster", cluster);
        row.addProperty("inode", Long.toUnsignedString(lock.getInode()));
        row.addProperty("session", Long.toUnsignedString(lock.getHolder()));
        row.addProperty("process", lock.getRange().getPid());
        row.addProperty("exclusive", lock.getRange().getMode() == LockMode.EXCLUSIVE);
        row.addProperty("first_byte", lock.getRange().getStart());
        if (lock.getRange().getEnd() != Long.MAX_VALUE) {
            row.addProperty("last_byte", lock.getRange().getEnd());
        }
        row.addProperty("waiting", lock.getWaiting());
        return row;
    }
}
