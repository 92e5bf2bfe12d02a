package io.dbfs.cli.host;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.Launcher;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.Role;
import io.dbfs.proto.AddSupernodeReply;
import io.dbfs.proto.AddSupernodeRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code dbfs join TOKEN}. */
@Command(
        name = "join",
        description = {
            "Adds this host to an existing system.",
            "Obtains certificates, writes the configuration and starts the services for the roles in the"
                    + " token. Existing files and certificates are kept, so it is safe to run the command again. Only"
                    + " certificates that the system has revoked or forgotten are replaced."
        },
        footer = {"dbfs join TOKEN", "dbfs join TOKEN --address 10.0.0.2 --name host2"})
public final class JoinCommand implements Runnable {
    private static final Duration ADD_TIMEOUT = Duration.ofSeconds(60);

    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Parameters(
            paramLabel = "TOKEN",
            description =
                    "A join token from `dbfs init` or `dbfs token create`. Use `-` to read it from standard input.")
    private String text;

    @Mixin
    private HostOptions host;

    @Override
    public void run() {
        Logs.ofTool(common);
        JoinToken token = Enrollment.read(text);
        HostPlan plan = host.plan();
        PrintWriter out = spec.commandLine().getOut();
        try {
            HostFiles files = new HostFiles(out);
            files.directory(plan.config());
            files.directory(plan.security().path());
            Enrollment.enrollMissing(token, plan.security(), plan.name(), out);
            files.write(plan.clientFile(), plan.clientText(supernodes(token, plan)));
            if (token.roles().contains(Role.SUPERNODE)) {
                files.write(plan.supernodeFile(), plan.supernodeText(true));
                if (host.starts()) {
                    new HostServices(plan, out).startSupernode();
                    addSupernode(token, plan, out);
                }
            }
            if (token.roles().contains(Role.NODE)) {
                files.write(plan.nodeFile(), plan.nodeText(token.servers(), false));
                if (host.starts()) {
                    new HostServices(plan, out).startNode();
                }
            }
            if (token.roles().contains(Role.MOUNT)) {
                out.println("Mount with: " + Launcher.command() + " mount /mnt/dbfs --daemon");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A supernode host must be able to administer the system when the hosts in the token are gone. */
    private static List<String> supernodes(JoinToken token, HostPlan plan) {
        Set<String> addresses = new LinkedHashSet<>(token.servers());
        if (token.roles().contains(Role.SUPERNODE)) {
            addresses.add(plan.supernode());
        }
        return List.copyOf(addresses);
    }

    /** The new process asks for itself: its certificate allows that, and this host may have none of an administrator. */
    private static void addSupernode(JoinToken token, HostPlan plan, PrintWriter out) throws IOException {
        try (Channels channels = new Channels(plan.security().open(Role.SUPERNODE))) {
            AddSupernodeReply unused = new SystemGroups(token::servers, channels::control, RetryPolicy.of(ADD_TIMEOUT))
                    .supernode()
                    .call(
                            RegistryGrpc.getAddSupernodeMethod(),
                            AddSupernodeRequest.newBuilder()
                                    .setAddress(plan.supernode())
                                    .build());
        }
        out.println(
                "added    " + plan.supernode() + " to the supernode; see: " + Launcher.command() + " supernode list");
    }
}
