package io.dbfs.console;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.dbfs.admin.AdminClient;
import io.dbfs.admin.json.JsonText;
import io.dbfs.admin.node.ClusterNode;
import io.dbfs.admin.security.RoleNames;
import io.dbfs.admin.security.UserViews;
import io.dbfs.common.security.Role;
import io.dbfs.proto.AddUserRequest;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.proto.ExportRules;
import io.dbfs.proto.UserInfo;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Carries out an administrator's actions. */
record SystemActions(AdminClient admin) {

    private static final int MINUTES_MAX = 365 * 24 * 60;
    private static final int HOURS_MAX = 365 * 24;
    private static final int USES_MAX = 1_000_000;
    /** 4294967295 means "no id" to Linux. */
    private static final long ID_MAX = 0xFFFF_FFFEL;

    /** Returns a JSON object. */
    String execute(PageAction pageAction) {
        PageArguments arguments = pageAction.arguments();
        JsonElement done = switch (pageAction.page().text() + " " + pageAction.action()) {
            case "status mute" ->
                done(() -> admin.health()
                        .mute(arguments.text("code"), arguments.find("subject").orElse(""), minutes(arguments)));
            case "nodes drain" -> done(() -> admin.nodes().drain(node(arguments)));
            case "nodes undrain" -> done(() -> admin.nodes().undrain(node(arguments)));
            case "nodes maintenance" -> {
                Duration duration = minutes(arguments);
                yield done(() -> admin.nodes().maintain(node(arguments), duration));
            }
            case "nodes remove" -> done(() -> admin.nodes().removeEmpty(node(arguments)));
            case "tokens create" -> JsonText.tree(admin.tokens().create(token(arguments)));
            case "tokens revoke" -> done(() -> admin.tokens().revoke(arguments.text("id")));
            case "certificates revoke" ->
                done(() -> admin.certificates()
                        .revoke(RoleNames.parse("role", arguments.text("role")), arguments.text("name")));
            case "users add" ->
                named(arguments.text("name"), name -> admin.users().add(user(arguments)));
            case "users remove" -> named(arguments.text("name"), admin.users()::remove);
            case "users create_token" ->
                JsonText.tree(admin.users().createToken(arguments.text("name"), lifetime(arguments)));
            case "users revoke_token" ->
                named(arguments.text("id"), id -> admin.users().revokeToken(arguments.text("name"), id));
            case "users create_s3_key" -> s3Key(admin.users().createS3Key(arguments.text("name")));
            case "users revoke_s3_key" ->
                named(arguments.text("id"), id -> admin.users().revokeS3Key(arguments.text("name"), id));
            case "exports create" ->
                named(arguments.text("name"), name -> admin.exports().create(export(arguments)));
            case "exports remove" -> named(arguments.text("name"), admin.exports()::remove);
            default ->
                throw new ConsoleRefusal(
                        Refused.BAD_REQUEST,
                        "action: " + pageAction.action() + " is not supported on the page "
                                + pageAction.page().text());
        };
        return done.toString();
    }

    private static JsonElement s3Key(UserViews.NewS3Key key) {
        JsonObject created = JsonText.tree(key).getAsJsonObject();
        created.addProperty("profile", key.profile("dbfs", Optional.empty()));
        return created;
    }

    private static JsonElement done(Runnable change) {
        change.run();
        return new JsonObject();
    }

    private static JsonElement named(String name, Consumer<String> change) {
        change.accept(name);
        JsonObject done = new JsonObject();
        done.addProperty("name", name);
        return done;
    }

    private static Duration minutes(PageArguments arguments) {
        return arguments.find("duration").isPresent()
                ? arguments.duration("duration", "1s", "365d")
                : Duration.ofMinutes(arguments.number("minutes", 0, MINUTES_MAX));
    }

    private static Duration lifetime(PageArguments arguments) {
        return arguments.find("lifetime").isPresent()
                ? arguments.duration("lifetime", "1s", "365d")
                : Duration.ofHours(arguments.number("hours", 1, HOURS_MAX));
    }

    private ClusterNode node(PageArguments arguments) {
        String cluster = arguments.text("cluster");
        String name = arguments.text("node");
        return admin.nodes().list().stream()
                .filter(node ->
                        node.name().equals(name) && node.cluster().getName().equals(cluster))
                .findFirst()
                .orElseThrow(() ->
                        new ConsoleRefusal(Refused.NOT_FOUND, "cluster " + cluster + " has no node named " + name));
    }

    private static CreateTokenRequest token(PageArguments arguments) {
        List<Role> roles = Arrays.stream(arguments.text("roles").split(","))
                .map(role -> RoleNames.parse("roles", role))
                .toList();
        return CreateTokenRequest.newBuilder()
                .addAllRoles(RoleNames.complete(roles).stream().map(Role::text).toList())
                .setUses((int) arguments.number("uses", 1, USES_MAX))
                .setLifetimeSeconds(lifetime(arguments).toSeconds())
                .build();
    }

    private static AddUserRequest user(PageArguments arguments) {
        return AddUserRequest.newBuilder()
                .setUser(UserInfo.newBuilder()
                        .setName(UserViews.requireName(arguments.text("name")))
                        .setUid((int) arguments.number("uid", 0, ID_MAX))
                        .setGid((int) arguments.number("gid", 0, ID_MAX)))
                .build();
    }

    private static CreateExportRequest export(PageArguments arguments) {
        ByteString path = FileQueries.path(arguments);
        return CreateExportRequest.newBuilder()
                .setName(arguments.text("name"))
                .setPath(path)
                .setRules(ExportRules.newBuilder().setReadOnly(arguments.isTrue("read_only")))
                .build();
    }
}
