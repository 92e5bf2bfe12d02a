package io.dbfs.cli.host;

import io.dbfs.cli.system.AlignedTable;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemQuery;
import io.dbfs.proto.CertificateInfo;
import java.time.InstantSource;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code dbfs cert list}. */
@Command(name = "list", description = "Lists all unexpired certificates and their holders.", footer = "dbfs cert list")
final class CertListCommand implements Runnable {
    @Mixin
    private SystemQuery query;

    @Option(
            names = "--all",
            description = "Also list members whose certificates have expired and can still be renewed.")
    private boolean all;

    @Override
    public void run() {
        try (SystemAccess access = query.openAuthority()) {
            List<CertificateInfo> found = access.supernode(calls -> new CertificateCalls(calls).list(all));
            query.print(found.stream().map(HostViews.Certificate::of).toList(), table(found));
        }
    }

    private static String state(CertificateInfo certificate) {
        if (certificate.getRevoked()) {
            return "REVOKED";
        }
        return certificate.getExpires() > InstantSource.system().instant().getEpochSecond() ? "valid" : "expired";
    }

    private static AlignedTable table(List<CertificateInfo> found) {
        AlignedTable table = new AlignedTable("HOLDER", "STATE", "ISSUED", "EXPIRES", "SERIAL", "TOKEN");
        for (CertificateInfo certificate : found) {
            table.row(
                    certificate.getRole() + "/" + certificate.getName(),
                    state(certificate),
                    HostViews.time(certificate.getIssued()),
                    HostViews.time(certificate.getExpires()),
                    Long.toUnsignedString(certificate.getSerial()),
                    certificate.getToken());
        }
        return table;
    }
}
