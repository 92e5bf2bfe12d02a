package io.dbfs.supernode.health;

import io.dbfs.proto.CertificateRecord;
import io.dbfs.proto.ExpectedMount;
import io.dbfs.proto.FindingMute;
import io.dbfs.proto.GetStatusReply;
import io.dbfs.proto.RecoveryDirectory;
import io.dbfs.proto.SlowMount;
import io.dbfs.rpc.HostPort;
import java.time.Instant;
import java.util.List;

/**
 * The leader's view of the system at one moment.
 *
 * @param now the time on the leader's clock
 * @param slow operations that have waited for longer than a second
 * @param mutes the mutes of findings, some of which may have expired
 * @param recovered directories below /lost+found that contain files
 * @param unrenewed certificates of administrators and clients whose renewal is overdue
 * @param expectedMounts the persistent mounts
 */
public record HealthInputs(
        GetStatusReply status,
        Instant now,
        List<SlowMount> slow,
        List<FindingMute> mutes,
        List<RecoveryDirectory> recovered,
        List<CertificateRecord> unrenewed,
        List<ExpectedMount> expectedMounts) {
    public HealthInputs {
        slow = List.copyOf(slow);
        mutes = List.copyOf(mutes);
        unrenewed = List.copyOf(unrenewed);
        recovered = List.copyOf(recovered);
        expectedMounts = List.copyOf(expectedMounts);
    }

    /**
     * Whether this is a single-host system, as created by {@code dbfs up}, which cannot have replicas or clients on
     * other hosts.
     */
    boolean isLocal() {
        return status.getSupernodesList().stream().allMatch(supernode -> isLoopback(supernode.getAddress()));
    }

    private static boolean isLoopback(String address) {
        String host = HostPort.parse(address).host();
        return host.startsWith("127.") || host.equals("localhost") || host.equals("::1");
    }
}
