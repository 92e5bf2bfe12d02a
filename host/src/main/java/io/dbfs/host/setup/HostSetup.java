package io.dbfs.host.setup;

import io.dbfs.admin.AdminClient;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.security.JoinToken;
import io.dbfs.common.security.Role;
import io.dbfs.common.text.Quoting;
import io.dbfs.host.access.HostCertificate;
import io.dbfs.host.service.Launcher;
import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.supernode.authority.NewSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Creates a system on this host, or adds this host to one. Existing files are kept, so both can be repeated. */
public final class HostSetup {
    /** The roles of the first host. */
    static final List<Role> FOUNDER_ROLES = List.of(Role.SUPERNODE, Role.NODE, Role.GATEWAY, Role.MOUNT, Role.ADMIN);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final InstantSource clock = InstantSource.system();
    private final HostPlan plan;
    private final boolean starts;
    private final PrintWriter out;
    private final HostFiles files;
    private final HostServices services;

    /**
     * @param starts whether the services are started after their files are written
     * @param out receives a line for each step
     */
    public HostSetup(HostPlan plan, boolean starts, PrintWriter out) {
        this.plan = plan;
        this.starts = starts;
        this.out = out;
        files = new HostFiles(out);
        services = new HostServices(plan, out);
    }

    /** Creates a certificate authority, a supernode and a storage node. */
    public void init() throws IOException {
        createDirectories();
        if (plan.security().has(Role.ADMIN)) {
            out.println("kept     " + plan.security().path());
        } else if (Files.exists(plan.clientFile())) {
            throw CommandFailure.failed("this host already belongs to a system: " + plan.clientFile());
        } else {
            NewSystem.found(
                    List.of(new NewSystem.Host(plan.security(), plan.name(), FOUNDER_ROLES)), clock.instant(), false);
            out.println(
                    "written  " + plan.security().path() + ": a certificate authority, and this host's certificates");
        }
        files.write(plan.supernodeFile(), plan.supernodeText(false));
        files.write(plan.nodeFile(), plan.nodeText(List.of(plan.supernode()), true));
        files.write(plan.clientFile(), plan.clientText(List.of(plan.supernode())));
        if (starts) {
            services.startSupernode();
            services.startNode();
            printJoinCommands();
        }
    }

    private void printJoinCommands() {
        try (AdminClient admin = HostCertificate.select(plan.security(), List.of(plan.supernode()))
                .connect(TIMEOUT, null)) {
            admin.tokens().awaitAuthority();
            out.println();
            out.println("To add a host that stores and mounts files, run this on it within an hour:");
            out.println(joinCommand(admin, List.of(Role.NODE, Role.GATEWAY, Role.MOUNT)));
            out.println("To add a host that only mounts:");
            out.println(joinCommand(admin, List.of(Role.MOUNT)));
            out.println("To add more hosts: " + Launcher.command() + " token create --role node,mount");
            out.println("Storing files requires two storage nodes. Then mount on each host: " + Launcher.command()
                    + " mount /mnt/dbfs --daemon");
        }
    }

    private static String joinCommand(AdminClient admin, List<Role> roles) {
        CreateTokenRequest request = CreateTokenRequest.newBuilder()
                .addAllRoles(roles.stream().map(Role::text).toList())
                .build();
        return "  " + Launcher.command() + " join "
                + Quoting.name(String.valueOf(admin.tokens().create(request).token()));
    }

    /** Obtains the certificates and sets up the services for the roles in a token. */
    public void join(JoinToken token) throws IOException {
        createDirectories();
        Enrollment.enrollMissing(token, plan.security(), plan.name(), out);
        files.write(plan.clientFile(), plan.clientText(supernodes(token)));
        if (token.roles().contains(Role.SUPERNODE)) {
            files.write(plan.supernodeFile(), plan.supernodeText(true));
            if (starts) {
                services.startSupernode();
                addSupernode(token);
            }
        }
        if (token.roles().contains(Role.NODE)) {
            files.write(plan.nodeFile(), plan.nodeText(token.servers(), false));
            if (starts) {
                services.startNode();
            }
        }
        if (token.roles().contains(Role.MOUNT)) {
            out.println("Mount with: " + Launcher.command() + " mount /mnt/dbfs --daemon");
        }
    }

    private void createDirectories() throws IOException {
        files.directory(plan.config());
        files.directory(plan.security().path());
    }

    /** A supernode host must be able to administer the system when the hosts in the token are gone. */
    private List<String> supernodes(JoinToken token) {
        Set<String> addresses = new LinkedHashSet<>(token.servers());
        if (token.roles().contains(Role.SUPERNODE)) {
            addresses.add(plan.supernode());
        }
        return List.copyOf(addresses);
    }

    /** The new process asks for itself: its certificate allows that, and this host may have none of an administrator. */
    private void addSupernode(JoinToken token) throws IOException {
        try (AdminClient admin =
                new AdminClient(token.servers(), TIMEOUT, plan.security().open(Role.SUPERNODE))) {
            admin.supernodes().add(plan.supernode());
        }
        out.println(
                "added    " + plan.supernode() + " to the supernode; see: " + Launcher.command() + " supernode list");
    }
}
