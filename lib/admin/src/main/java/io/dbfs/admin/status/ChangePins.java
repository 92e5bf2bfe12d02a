package io.dbfs.admin.status;

import io.dbfs.proto.ChangePin;
import io.dbfs.proto.ClusterStatus;
import io.dbfs.proto.GetStatusReply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Lists the consumers that prevent old changes from being deleted because they have not read them yet. */
public final class ChangePins {
    private ChangePins() {}

    /**
     * A pin as JSON.
     *
     * @param log whose changes: "names" or a cluster's name
     * @param index after which they are kept
     */
    public record View(String consumer, String log, long index, String expires) {}

    public static List<View> of(GetStatusReply status) {
        List<View> all = new ArrayList<>();
        status.getPinsList().forEach(pin -> all.add(view(pin, "names")));
        for (ClusterStatus cluster : status.getClustersList()) {
            cluster.getFigures().getPinsList().forEach(pin -> all.add(view(pin, cluster.getName())));
        }
        return all;
    }

    private static View view(ChangePin pin, String log) {
        return new View(
                pin.getName(),
                log,
                pin.getIndex(),
                Instant.EPOCH.plusNanos(pin.getExpiresNanos()).toString());
    }
}
