package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets a replica download a Raft snapshot from a leader with an IPv6 address. JRaft splits the snapshot's URI at its first colon
 * (RemoteFileCopier), so the colons of the address are replaced while it passes through JRaft.
 */
final class SnapshotSources {
    private static final Pattern IPV6 = Pattern.compile("\\[[^\\]]*]");
    private static final char ESCAPED_COLON = '~';

    private SnapshotSources() {}

    /** The request in a form that JRaft can parse. */
    static InstallSnapshotRequest escaped(InstallSnapshotRequest request) {
        String uri = IPV6.matcher(request.getUri())
                .replaceFirst(
                        address -> Matcher.quoteReplacement(address.group().replace(':', ESCAPED_COLON)));
        return request.toBuilder().setUri(uri).build();
    }

    /** The real address of an endpoint that JRaft may have taken from such a request. */
    static Endpoint unescaped(Endpoint endpoint) {
        return endpoint.getIp().indexOf(ESCAPED_COLON) < 0
                ? endpoint
                : new Endpoint(endpoint.getIp().replace(ESCAPED_COLON, ':'), endpoint.getPort());
    }
}
