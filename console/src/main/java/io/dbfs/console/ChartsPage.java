package io.dbfs.console;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.dbfs.admin.AdminClient;
import io.dbfs.proto.ActivityPeriod;
import io.dbfs.proto.GetActivityHistoryReply;
import io.dbfs.proto.GetActivityHistoryRequest;
import java.time.Instant;
import java.util.List;

/** Provides the data of the charts, for the whole system or for one node. */
record ChartsPage(AdminClient admin) {
    private static final long SECONDS_MAX = Instant.MAX.getEpochSecond();

    String read(PageArguments arguments) {
        GetActivityHistoryRequest.Builder request = GetActivityHistoryRequest.newBuilder();
        if (arguments.find("after").isPresent()) {
            request.setAfterSeconds(arguments.number("after", 0, SECONDS_MAX));
        }
        arguments.find("node").ifPresent(node -> request.setNode(node).setCluster(arguments.text("cluster")));
        GetActivityHistoryReply reply = admin.health().history(request.build());
        JsonObject page = new JsonObject();
        page.add("recent", rows(reply.getRecentList()));
        page.add("day", rows(reply.getDayList()));
        page.add("month", rows(reply.getMonthList()));
        return page.toString();
    }

    /** Each period is an array instead of an object, because there are thousands. */
    private static JsonArray rows(List<ActivityPeriod> periods) {
        JsonArray rows = new JsonArray(periods.size());
        for (ActivityPeriod period : periods) {
            JsonArray row = new JsonArray();
            row.add(period.getBeginSeconds());
            row.add(Math.round(period.getOperationsPerSecond() * 10) / 10.0);
            row.add(Math.round(period.getBytesPerSecond()));
            row.add(period.getLatencyMicros());
            row.add(Math.round(period.getReadBytesPerSecond()));
            row.add(Math.round(period.getWrittenBytesPerSecond()));
            row.add(period.getUsedBytes());
            row.add(period.getFreeBytes());
            row.add(Math.round(period.getCpu() * 1000) / 1000.0);
            row.add(Math.round(period.getDiskBusy() * 1000) / 1000.0);
            rows.add(row);
        }
        return rows;
    }
}
