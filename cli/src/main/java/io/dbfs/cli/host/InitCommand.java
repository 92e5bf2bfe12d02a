package io.dbfs.cli.host;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.HostCertificate;
import io.dbfs.cli.system.Launcher;
import io.dbfs.common.security.Role;
import io.dbfs.common.text.Quoting;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.rpc.Channels;
import io.dbfs.supernode.authority.NewSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code dbfs init}. */
@Command(
        name = "init",
        description = {
            "Creates a new system with this host as its first server.",
            "Creates a certificate authority (CA), starts a supernode (the metadata service) and a"
                    + " storage node, and prints the commands that other hosts use to join. Existing files are"
                    + " kept, so it is safe to run the command again."
        },
        footer = {"dbfs init", "dbfs init --address 10.0.0.1 --data /srv/dbfs"})
public final class InitCommand implements Runnable {
    /** Of the first host. */
    static final List<Role> ROLES = List.of(Role.SUPERNODE, Role.NODE, Role.GATEWAY, Role.MOUNT, Role.ADMIN);

    private final InstantSource clock = InstantSource.system();

    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Mixin
    private HostOptions host;

    @Override
    public void run() {
        Logs.ofTool(common);
        HostPlan plan = host.plan();
        PrintWriter out = spec.commandLine().getOut();
        try {
            HostFiles files = new HostFiles(out);
            files.directory(plan.config());
            files.directory(plan.security().path());
            if (plan.security().has(Role.ADMIN)) {
                out.println("kept     " + plan.security().path());
            } else if (Files.exists(plan.clientFile())) {
                throw CommandFailure.failed("this host already belongs to a system: " + plan.clientFile());
            } else {
                NewSystem.found(
                        List.of(new NewSystem.Host(plan.security(), plan.name(), ROLES)), clock.instant(), false);
                out.println("written  " + plan.security().path()
                        + ": a certificate authority, and this host's certificates");
            }
            files.write(plan.supernodeFile(), plan.supernodeText(false));
            files.write(plan.nodeFile(), plan.nodeText(List.of(plan.supernode()), true));
            files.write(plan.clientFile(), plan.clientText(List.of(plan.supernode())));
            if (host.starts()) {
                start(plan, out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void start(HostPlan plan, PrintWriter out) throws IOException {
        HostServices services = new HostServices(plan, out);
        services.startSupernode();
        services.startNode();
        try (Channels channels = new Channels(HostCertificate.select(plan.security(), List.of(plan.supernode()))
                .security())) {
            TokenCalls tokens = new TokenCalls(List.of(plan.supernode()), channels);
            tokens.awaitAuthority();
            String command = Launcher.command() + " join ";
            out.println();
            out.println("To add a host that stores and mounts files, run this on it within an hour:");
            out.println("  " + command
                    + Quoting.name(tokens.create(List.of(Role.NODE, Role.GATEWAY, Role.MOUNT))
                            .getToken()));
            out.println("To add a host that only mounts:");
            out.println("  " + command
                    + Quoting.name(tokens.create(List.of(Role.MOUNT)).getToken()));
            out.println("To add more hosts: " + Launcher.command() + " token create --role node,mount");
            out.println("Storing files requires two storage nodes. Then mount on each host: " + Launcher.command()
                    + " mount /mnt/dbfs --daemon");
        }
    }
}
