package io.dbfs.rpc;

import io.dbfs.common.security.CallerAttributes;
import io.dbfs.common.security.PeerIdentity;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.DescribeReply;
import io.dbfs.proto.DescribeRequest;
import io.dbfs.proto.ListPlainClientsReply;
import io.dbfs.proto.ListPlainClientsRequest;
import io.dbfs.proto.ListSlowRequestsReply;
import io.dbfs.proto.ListSlowRequestsRequest;
import io.dbfs.proto.PlainClient;
import io.dbfs.proto.WireGrpc;
import io.dbfs.rpc.request.RequestsInFlight;
import io.grpc.Attributes;
import io.grpc.stub.StreamObserver;

/** Reports the port of the wire protocol at the API port, who does not encrypt, and what takes long. */
final class WireDescription extends WireGrpc.WireImplBase {
    private final DescribeReply reply;
    private final TransportSecurity security;
    private final RequestsInFlight requests;

    /** @param security of both ports */
    WireDescription(int port, TransportSecurity security, RequestsInFlight requests) {
        reply = DescribeReply.newBuilder().setPort(port).build();
        this.security = security;
        this.requests = requests;
    }

    @Override
    public void describe(DescribeRequest request, StreamObserver<DescribeReply> observer) {
        observer.onNext(reply);
        observer.onCompleted();
    }

    @Override
    public void listPlainClients(ListPlainClientsRequest request, StreamObserver<ListPlainClientsReply> observer) {
        ListPlainClientsReply.Builder clients = ListPlainClientsReply.newBuilder()
                .setSecured(security.protectsServer())
                .setIdentifiesLocalUsers(security.localPeers().isPresent());
        security.plainConnections()
                .byHost()
                .forEach((host, connections) -> clients.addClients(
                        PlainClient.newBuilder().setHost(host).setConnections(connections)));
        observer.onNext(clients.build());
        observer.onCompleted();
    }

    @Override
    public void listSlowRequests(ListSlowRequestsRequest request, StreamObserver<ListSlowRequestsReply> observer) {
        observer.onNext(ListSlowRequestsReply.newBuilder()
                .addAllRequests(requests.slow(WireDescription::caller))
                .build());
        observer.onCompleted();
    }

    private static String caller(Attributes connection) {
        PeerIdentity identity = connection.get(CallerAttributes.IDENTITY);
        String address = ClientAddress.of(connection).orElse("an unknown address");
        return identity == null ? address : identity + " at " + address;
    }
}
