package io.dbfs.admin.security;

import com.google.gson.JsonObject;
import io.dbfs.admin.connection.SystemAccess;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Refusals;
import io.dbfs.proto.CreateConsoleLinkReply;
import io.dbfs.proto.CreateConsoleLinkRequest;
import io.dbfs.proto.GetAuditLogReply;
import io.dbfs.proto.GetAuditLogRequest;
import io.dbfs.proto.GetConsoleReply;
import io.dbfs.proto.GetConsoleRequest;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.Protection;
import io.dbfs.proto.ReplicaState;
import io.dbfs.proto.SupernodeStatus;
import io.dbfs.proto.WebConsoleGrpc;
import io.dbfs.support.audit.AuditTail;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the web consoles of a system, creates login links, and reads audit logs. None of this needs a supernode leader. */
public record ConsoleAdmin(SystemAccess access) {
    /** Each process answers from its own memory or disk. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A login link. The component names are JSON field names: they may be added, but not changed or removed. */
    public record Link(String link, String url, boolean readOnly, String expires) {}

    /**
     * The newest audit log entries of all supernode processes. Each entry has the address of its {@code process}.
     *
     * @param missing the processes whose log could not be read
     */
    public record AuditEntries(List<JsonObject> entries, List<String> missing) {}

    /** Returns the URL of each console by the address of its process, the leader's first. */
    public Map<String, String> urls() {
        List<String> processes = reachable(access.status());
        Map<String, GetConsoleReply> replies = access.each(
                processes, WebConsoleGrpc.getGetConsoleMethod(), GetConsoleRequest.getDefaultInstance(), TIMEOUT);
        Map<String, String> urls = new LinkedHashMap<>();
        for (String process : processes) {
            String url = replies.getOrDefault(process, GetConsoleReply.getDefaultInstance())
                    .getUrl();
            if (!url.isEmpty()) {
                urls.put(process, url);
            }
        }
        return urls;
    }

    private static List<String> reachable(GetStatusReply status) {
        return status.getSupernodesList().stream()
                .filter(process -> process.getReplica().getState() != ReplicaState.REPLICA_UNREACHABLE)
                .sorted(Comparator.comparing(SupernodeStatus::getLeads).reversed())
                .map(SupernodeStatus::getAddress)
                .toList();
    }

    /**
     * Creates a link for one login.
     *
     * @throws CommandFailure if no process serves a console, or the caller is not an administrator
     */
    public Link createLink(boolean readOnly) {
        Map.Entry<String, String> console =
                urls().entrySet().stream().findFirst().orElseThrow(this::noConsole);
        CreateConsoleLinkReply reply = access.encrypted()
                .each(
                        List.of(console.getKey()),
                        WebConsoleGrpc.getCreateConsoleLinkMethod(),
                        CreateConsoleLinkRequest.newBuilder()
                                .setReadOnly(readOnly)
                                .build())
                .get(console.getKey());
        if (reply == null) {
            throw CommandFailure.unavailable(
                    "the supernode process " + console.getKey() + " did not respond; try again");
        }
        if (Refusals.refused(reply.getRefusal())) {
            throw CommandFailure.failed(reply.getRefusal().getMessage());
        }
        return new Link(reply.getLink(), console.getValue(), readOnly, HostViews.time(reply.getExpires()));
    }

    private CommandFailure noConsole() {
        return CommandFailure.failed(
                access.status().getProtection() == Protection.PROTECTION_OFF
                        ? "this system has no console, because it runs without security (see: dbfs security enable --help)"
                        : "no supernode process serves a console: it is turned off, its port is in use, or the process runs an earlier release; see the key `console` and the log of the process");
    }

    /** Merges the audit logs of the supernode processes in a status. */
    public AuditEntries audit(GetStatusReply status) {
        Map<String, GetAuditLogReply> replies = access.encrypted()
                .each(
                        reachable(status),
                        WebConsoleGrpc.getGetAuditLogMethod(),
                        GetAuditLogRequest.getDefaultInstance());
        replies.values().removeIf(reply -> Refusals.refused(reply.getRefusal()));
        List<JsonObject> entries = new ArrayList<>();
        replies.forEach((process, reply) -> reply.getEntriesList().stream()
                .flatMap(line -> AuditTail.parse(line).stream())
                .forEach(entry -> {
                    entry.addProperty("process", process);
                    entries.add(entry);
                }));
        return new AuditEntries(
                entries.stream()
                        .sorted(AuditTail.NEWEST_FIRST)
                        .limit(AuditTail.ENTRIES_MAX)
                        .toList(),
                status.getSupernodesList().stream()
                        .map(SupernodeStatus::getAddress)
                        .filter(process -> !replies.containsKey(process))
                        .toList());
    }
}
