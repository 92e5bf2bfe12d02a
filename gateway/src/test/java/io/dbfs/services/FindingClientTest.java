package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.files.FileInfo;
import io.dbfs.files.FilesGrpc;
import io.dbfs.files.SearchReply;
import io.dbfs.files.SearchRequest;
import io.dbfs.rpc.RpcServer;
import io.dbfs.services.client.FilesClient;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How the client asks for the replies of a search. */
@Timeout(120)
final class FindingClientTest {
    private final List<SearchRequest> requests = new ArrayList<>();
    private final List<String> found = new ArrayList<>();

    @Test
    void aSearchGoesOnAtAnotherGatewayUntilNothingIsLeft() throws IOException {
        try (RpcServer first = gateway(1);
                RpcServer second = gateway(Integer.MAX_VALUE);
                FilesClient files = client(first, second)) {
            SearchRequest request =
                    SearchRequest.newBuilder().setLimit(2).setFresh(true).build();

            files.search(request, file -> found.add(file.getPath().toStringUtf8()));

            SearchRequest next = request.toBuilder().clearFresh().setCursor("1").build();
            assertEquals(List.of("/0", "/1", "/2"), found);
            assertEquals(
                    List.of(request, next, next, next.toBuilder().setCursor("2").build()), requests);
        }
    }

    @Test
    void aSearchEndsWhenNoMoreIsWanted() throws IOException {
        try (RpcServer gateway = gateway(Integer.MAX_VALUE);
                FilesClient files = client(gateway, gateway)) {
            files.search(SearchRequest.getDefaultInstance(), file -> {
                found.add(file.getPath().toStringUtf8());
                return found.size() < 2;
            });
        }
        assertEquals(List.of("/0", "/1"), found);
        assertEquals(2, requests.size());
    }

    /** Has three files, one in each reply, and is lost after some replies. */
    private RpcServer gateway(int repliesMax) throws IOException {
        FilesGrpc.FilesImplBase service = new FilesGrpc.FilesImplBase() {
            private int replies;

            @Override
            public void search(SearchRequest request, StreamObserver<SearchReply> client) {
                requests.add(request);
                if (replies++ == repliesMax) {
                    client.onError(Status.UNAVAILABLE.asRuntimeException());
                    return;
                }
                int at = request.getCursor().isEmpty() ? 0 : Integer.parseInt(request.getCursor());
                client.onNext(SearchReply.newBuilder()
                        .addFiles(FileInfo.newBuilder().setPath(ByteString.copyFromUtf8("/" + at)))
                        .setNext(at == 2 ? "" : String.valueOf(at + 1))
                        .build());
                client.onCompleted();
            }
        };
        return RpcServer.start("127.0.0.1:0", List.of(service.bindService()), Runnable::run);
    }

    private static FilesClient client(RpcServer first, RpcServer second) {
        return new FilesClient(
                List.of("127.0.0.1:" + first.port(), "127.0.0.1:" + second.port()), "1:1", Duration.ofMinutes(1));
    }
}
