package io.dbfs.cli.console;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.dbfs.cli.health.MuteCalls;
import io.dbfs.cli.host.CertRevokeCommand;
import io.dbfs.cli.host.HostViews;
import io.dbfs.cli.host.RoleNames;
import io.dbfs.cli.host.TokenCalls;
import io.dbfs.cli.member.ClusterNode;
import io.dbfs.cli.node.NodeRemoveCommand;
import io.dbfs.cli.options.JsonText;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.user.UserCalls;
import io.dbfs.cli.user.UserViews;
import io.dbfs.common.security.Role;
import io.dbfs.console.ConsoleRefusal;
import io.dbfs.console.PageArguments;
import io.dbfs.console.PageOrder;
import io.dbfs.daemon.export.ExportCalls;
import io.dbfs.proto.AddUserRequest;
import io.dbfs.proto.CreateExportRequest;
import io.dbfs.proto.CreateTokenReply;
import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.proto.CreateUserTokenReply;
import io.dbfs.proto.CreateUserTokenRequest;
import io.dbfs.proto.ExportRules;
import io.dbfs.proto.UserInfo;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** What an administrator changes, by the code of the commands. */
record SystemOrders(SystemAccess access) {
    private static final JsonElement DONE = new JsonObject();
    private static final int MINUTES_MAX = 365 * 24 * 60;
    private static final int HOURS_MAX = 365 * 24;
    private static final int USES_MAX = 1_000_000;
    /** 4294967295 means "no id" to Linux. */
    private static final long ID_MAX = 0xFFFF_FFFEL;

    /** Returns a JSON object. */
    String execute(PageOrder order) {
        PageArguments arguments = order.arguments();
        JsonElement done = switch (order.page().text() + " " + order.action()) {
            case "status mute" -> {
                MuteCalls.mute(
                        access,
                        arguments.text("code"),
                        arguments.find("subject").orElse(""),
                        minutes(arguments));
                yield DONE;
            }
            case "nodes drain" -> atNode(arguments, node -> node.drain(access, false));
            case "nodes undrain" -> atNode(arguments, node -> node.drain(access, true));
            case "nodes maintenance" -> {
                Duration duration = minutes(arguments);
                yield atNode(arguments, node -> node.maintain(access, duration));
            }
            case "nodes remove" -> atNode(arguments, node -> NodeRemoveCommand.remove(access, node));
            case "tokens create" -> createToken(arguments);
            case "tokens revoke" ->
                access.supernode(calls -> {
                    new TokenCalls(calls).revoke(arguments.text("id"));
                    return DONE;
                });
            case "certificates revoke" -> {
                Role role = RoleNames.parse("role", arguments.text("role"));
                int unused = CertRevokeCommand.revoke(access, role, arguments.text("name"));
                yield DONE;
            }
            case "users add" -> addUser(arguments);
            case "users remove" -> named(access.supernode(calls -> new UserCalls(calls).remove(name(arguments))));
            case "users create_token" -> createUserToken(arguments);
            case "users revoke_token" ->
                named(access.supernode(
                        calls -> new UserCalls(calls).revokeToken(name(arguments), arguments.text("id"))));
            case "exports create" -> named(access.supernode(calls -> new ExportCalls(calls).create(export(arguments))));
            case "exports remove" ->
                named(access.supernode(calls -> new ExportCalls(calls).remove(arguments.text("name"))));
            default ->
                throw new ConsoleRefusal(
                        Refused.BAD_REQUEST,
                        "action: " + order.action() + " is not supported on the page "
                                + order.page().text());
        };
        return done.toString();
    }

    private static Duration minutes(PageArguments arguments) {
        return Duration.ofMinutes(arguments.number("minutes", 0, MINUTES_MAX));
    }

    private JsonElement atNode(PageArguments arguments, Consumer<ClusterNode> change) {
        String cluster = arguments.text("cluster");
        String name = arguments.text("node");
        change.accept(ClusterNode.all(access).stream()
                .filter(node ->
                        node.name().equals(name) && node.cluster().getName().equals(cluster))
                .findFirst()
                .orElseThrow(() ->
                        new ConsoleRefusal(Refused.NOT_FOUND, "cluster " + cluster + " has no node named " + name)));
        return DONE;
    }

    private static JsonElement named(String name) {
        JsonObject done = new JsonObject();
        done.addProperty("name", name);
        return done;
    }

    private JsonElement createToken(PageArguments arguments) {
        List<Role> roles = Arrays.stream(arguments.text("roles").split(","))
                .map(role -> RoleNames.parse("roles", role))
                .toList();
        CreateTokenRequest request = CreateTokenRequest.newBuilder()
                .addAllRoles(RoleNames.complete(roles).stream().map(Role::text).toList())
                .setUses((int) arguments.number("uses", 1, USES_MAX))
                .setLifetimeSeconds(lifetimeSeconds(arguments))
                .build();
        CreateTokenReply made = access.supernode(calls -> new TokenCalls(calls).create(request));
        return JsonText.tree(HostViews.Token.of(made.getToken(), made.getInfo()));
    }

    private static long lifetimeSeconds(PageArguments arguments) {
        return Duration.ofHours(arguments.number("hours", 1, HOURS_MAX)).toSeconds();
    }

    private static String name(PageArguments arguments) {
        return UserViews.requireName(arguments.text("name"));
    }

    private JsonElement addUser(PageArguments arguments) {
        UserInfo user = UserInfo.newBuilder()
                .setName(name(arguments))
                .setUid((int) arguments.number("uid", 0, ID_MAX))
                .setGid((int) arguments.number("gid", 0, ID_MAX))
                .build();
        AddUserRequest request = AddUserRequest.newBuilder().setUser(user).build();
        return named(
                access.supernode(calls -> new UserCalls(calls).add(request)).getName());
    }

    private JsonElement createUserToken(PageArguments arguments) {
        CreateUserTokenRequest request = CreateUserTokenRequest.newBuilder()
                .setName(name(arguments))
                .setLifetimeSeconds(lifetimeSeconds(arguments))
                .build();
        CreateUserTokenReply made = access.supernode(calls -> new UserCalls(calls).createToken(request));
        return JsonText.tree(UserViews.Token.of(made.getToken(), made.getInfo()));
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
