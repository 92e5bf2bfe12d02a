package io.dbfs.daemon;

import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.GetRoutesRequest;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.leader.SupernodeContact;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Diagnoses why a supernode did not serve a request. */
final class SupernodeProbe {
    private static final long ANSWER_SECONDS = 3;

    private SupernodeProbe() {}

    /**
     * Contacts each address. Blocks for some seconds at most.
     *
     * @param failure the original error, reported if a supernode does answer
     */
    static String explain(List<String> supernodes, TransportSecurity security, String failure) {
        SupernodeContact contact = new SupernodeContact();
        try (Channels channels = new Channels(security)) {
            for (String address : supernodes) {
                try {
                    GetRoutesReply reply = RegistryGrpc.newBlockingStub(channels.control(address))
                            .withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS)
                            .getRoutes(GetRoutesRequest.getDefaultInstance());
                    if (!reply.getRefusal().getNotLeader()
                            || !reply.getRefusal().getLeader().isEmpty()) {
                        return "the supernode at " + address + " is responding too slowly: " + failure;
                    }
                    contact.withoutLeader(address);
                } catch (StatusRuntimeException e) {
                    contact.failed(address, e.getStatus());
                }
            }
        }
        return contact.explain();
    }
}
