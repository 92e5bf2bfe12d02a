package io.dbfs.cli.host;

import io.dbfs.cli.options.CliError;
import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.HostSettings;
import io.dbfs.cli.system.SystemOptions;
import io.dbfs.client.membership.CertificateDiagnosis;
import io.dbfs.client.membership.CertificateRenewal;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.daemon.process.ClientFile;
import io.dbfs.daemon.process.CommandFailure;
import io.dbfs.daemon.process.User;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code dbfs cert renew}. */
@Command(
        name = "renew",
        description = {
            "Renews all certificates of this host immediately.",
            "Certificates are renewed automatically, so this is rarely needed. It also works after a certificate has"
                    + " expired. Running processes reload the certificates without a restart."
        },
        footer = "dbfs cert renew")
final class CertRenewCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Mixin
    private CommonOptions common;

    @Mixin
    private SystemOptions system;

    @Option(
            names = "--if-due",
            description =
                    "Renew only the certificates that are due. The timer `dbfs-certificates.timer` runs this every hour.")
    private boolean ifDue;

    @Override
    public void run() {
        Logs.ofTool(common);
        SecurityDirectory host = SecurityDirectory.ofHost();
        List<Role> roles = Arrays.stream(Role.values()).filter(host::has).toList();
        if (roles.isEmpty()) {
            boolean isHidden = Arrays.stream(Role.values()).anyMatch(host::hides);
            throw CommandFailure.failed("this user cannot read any certificate in " + host.path()
                    + (isHidden ? "; run the command with sudo" : " (see: dbfs join --help)"));
        }
        SupernodeAddresses supernodes = new SupernodeAddresses(system.supernodes());
        HostSettings joined = HostSettings.of(List.of(HostSettings.FILE));
        if (User.isRoot() && joined.security().equals(Optional.of(host.path()))) {
            ClientFile.keep(HostSettings.FILE, supernodes);
        }
        List<String> failures = new ArrayList<>();
        for (Role role : roles) {
            try {
                renew(host, role, supernodes);
            } catch (IOException e) {
                failures.add(CliError.about(e).line());
            }
        }
        if (!failures.isEmpty()) {
            throw CommandFailure.failed(String.join("; ", failures));
        }
    }

    private void renew(SecurityDirectory host, Role role, SupernodeAddresses supernodes) throws IOException {
        CertificateRenewal renewal =
                new CertificateRenewal(host, role, supernodes, new SystemIdentity(), system.timeout());
        X509Certificate before = renewal.load().certificate();
        try {
            supernodes.learn(renewal.updateTrust());
            Credentials current = renewal.load();
            if (current.certificate().equals(before) && (!ifDue || renewal.isDue(current))) {
                current = renewal.renew();
            }
            if (!ifDue || !current.certificate().equals(before)) {
                spec.commandLine()
                        .getOut()
                        .println("renewed  " + role.text() + "/"
                                + current.identity().name() + ", valid until "
                                + current.certificate().getNotAfter().toInstant());
            }
        } catch (FsException e) {
            if (e.errno() != Errno.ETIMEDOUT) {
                throw e;
            }
            throw CommandFailure.unavailable(CertificateDiagnosis.explain(host, role, supernodes.get())
                    .orElse("the supernode leader did not respond at " + String.join(", ", supernodes.get())));
        }
    }
}
