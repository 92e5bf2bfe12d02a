package io.dbfs.setup;

import io.dbfs.client.connection.CertificateDiagnosis;
import io.dbfs.client.connection.CertificateRenewal;
import io.dbfs.common.CommandFailure;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.SupernodeAddresses;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.daemon.process.ClientFile;
import io.dbfs.daemon.process.User;
import io.dbfs.host.CommandError;
import io.dbfs.host.HostSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Renews the certificates of this host.
 *
 * @param ifDue whether only the certificates that are due are renewed
 * @param out receives a line for each renewed certificate
 */
public record HostRenewal(boolean ifDue, Duration timeout, PrintWriter out) {
    /** Renews the certificates of all roles. The addresses are only needed if the host has certificates. */
    public void run(Supplier<List<String>> addresses) {
        SecurityDirectory host = SecurityDirectory.ofHost();
        List<Role> roles = Arrays.stream(Role.values()).filter(host::has).toList();
        if (roles.isEmpty()) {
            boolean isHidden = Arrays.stream(Role.values()).anyMatch(host::hides);
            throw CommandFailure.failed("this user cannot read any certificate in " + host.path()
                    + (isHidden ? "; run the command with sudo" : " (see: dbfs join --help)"));
        }
        SupernodeAddresses supernodes = new SupernodeAddresses(addresses.get());
        HostSettings joined = HostSettings.of(List.of(HostSettings.FILE));
        if (User.isRoot() && joined.security().equals(Optional.of(host.path()))) {
            ClientFile.keep(HostSettings.FILE, supernodes);
        }
        List<String> failures = new ArrayList<>();
        for (Role role : roles) {
            try {
                renew(host, role, supernodes);
            } catch (IOException e) {
                failures.add(CommandError.about(e).line());
            }
        }
        if (!failures.isEmpty()) {
            throw CommandFailure.failed(String.join("; ", failures));
        }
    }

    private void renew(SecurityDirectory host, Role role, SupernodeAddresses supernodes) throws IOException {
        CertificateRenewal renewal = new CertificateRenewal(host, role, supernodes, new SystemIdentity(), timeout);
        X509Certificate before = renewal.load().certificate();
        try {
            supernodes.learn(renewal.updateTrust());
            Credentials current = renewal.load();
            if (current.certificate().equals(before) && (!ifDue || renewal.isDue(current))) {
                current = renewal.renew();
            }
            if (!ifDue || !current.certificate().equals(before)) {
                out.println("renewed  " + role.text() + "/"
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
