package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.Errno;
import io.dbfs.files.FilesGrpc;
import io.dbfs.proto.CapabilitiesGrpc;
import io.dbfs.proto.ChunkControlGrpc;
import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.ExportsGrpc;
import io.dbfs.proto.LeasesGrpc;
import io.dbfs.proto.LocksGrpc;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.SearchIndexGrpc;
import io.dbfs.proto.SecurityGrpc;
import io.dbfs.proto.SessionsGrpc;
import io.dbfs.proto.StripesGrpc;
import io.dbfs.proto.UsersGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.services.Gateway;
import io.dbfs.services.GatewayConfig;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.testing.Seeds;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whatever a request contains, a server answers it, and not with an internal error. */
@Timeout(300)
final class RandomRequestsTest {
    private static final int REQUESTS = Integer.getInteger("requests", 20);
    private static final int DEADLINE_SECONDS = 60;

    /** Comes last: it registers clusters that do not exist, which searches then wait for. */
    private static final MethodDescriptor<?, ?> REPORT = RegistryGrpc.getReportNodeMethod();

    private final List<AutoCloseable> system = new ArrayList<>();
    private final Set<String> faults = new TreeSet<>();
    private final long seed = Seeds.ofRun();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final RandomMessages messages = new RandomMessages(random);

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : system) {
            one.close();
        }
    }

    private <C extends AutoCloseable> C add(C one) {
        system.add(0, one);
        return one;
    }

    @Test
    void everyRequestIsAnsweredWithoutAnInternalError() throws IOException {
        System.out.println("seed " + seed);
        SupernodeServer supernode = add(MemorySupernode.start("127.0.0.1:0"));
        String node = add(MemoryCluster.start("local", 1, List.of(supernode.address())))
                .leaderAddress();
        Gateway gateway =
                add(Gateway.start(GatewayConfig.of("127.0.0.1:0", List.of(supernode.address()), "localhost")));
        Channels channels = add(new Channels());
        Channel names = channels.control(supernode.address());
        for (int i = 0; i < REQUESTS; i++) {
            for (ServiceDescriptor service : List.of(
                    NamesGrpc.getServiceDescriptor(),
                    SessionsGrpc.getServiceDescriptor(),
                    LeasesGrpc.getServiceDescriptor(),
                    SecurityGrpc.getServiceDescriptor(),
                    UsersGrpc.getServiceDescriptor(),
                    ExportsGrpc.getServiceDescriptor(),
                    CapabilitiesGrpc.getServiceDescriptor(),
                    SearchIndexGrpc.getServiceDescriptor(),
                    RegistryGrpc.getServiceDescriptor())) {
                call(service, names);
            }
            for (ServiceDescriptor service : List.of(
                    ContentsGrpc.getServiceDescriptor(),
                    LocksGrpc.getServiceDescriptor(),
                    ChunkControlGrpc.getServiceDescriptor(),
                    StripesGrpc.getServiceDescriptor(),
                    MembersGrpc.getServiceDescriptor())) {
                call(service, channels.control(node));
            }
            call(FilesGrpc.getServiceDescriptor(), channels.control("127.0.0.1:" + gateway.port()));
        }
        for (int i = 0; i < REQUESTS; i++) {
            call(REPORT, names);
        }
        assertEquals("", String.join("\n", faults));
    }

    private void call(ServiceDescriptor service, Channel server) {
        for (MethodDescriptor<?, ?> method : service.getMethods()) {
            if (method.getType() == MethodType.UNARY && method != REPORT) {
                call(method, server);
            }
        }
    }

    private void call(MethodDescriptor<?, ?> method, Channel server) {
        var types = ((ProtoMethodDescriptorSupplier) method.getSchemaDescriptor()).getMethodDescriptor();
        byte[] request = messages.encoded(types.getInputType());
        MethodDescriptor<byte[], byte[]> raw = MethodDescriptor.newBuilder(new Bytes(), new Bytes())
                .setType(MethodType.UNARY)
                .setFullMethodName(method.getFullMethodName())
                .build();
        try {
            byte[] reply = ClientCalls.blockingUnaryCall(
                    server, raw, CallOptions.DEFAULT.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS), request);
            DynamicMessage answer = DynamicMessage.parseFrom(types.getOutputType(), reply);
            FieldDescriptor refusal = types.getOutputType().findFieldByName("refusal");
            if (refusal != null) {
                Message refused = (Message) answer.getField(refusal);
                Object errno = refused.getField(refused.getDescriptorForType().findFieldByName("errno"));
                String message = refused.toString();
                // An expected failure says what is wrong.
                if (errno.equals(Errno.EIO.code())
                        && (message.contains("Exception") || message.contains(" failed at "))) {
                    faults.add(method.getFullMethodName() + ": "
                            + refused.toString().replace('\n', ' '));
                }
            }
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            if (isValid(types.getInputType(), request)
                    && (code == Status.Code.INTERNAL
                            || code == Status.Code.UNKNOWN
                            || code == Status.Code.UNAVAILABLE
                            || code == Status.Code.DEADLINE_EXCEEDED)) {
                faults.add(method.getFullMethodName() + ": " + e.getStatus());
            }
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isValid(com.google.protobuf.Descriptors.Descriptor type, byte[] request) {
        try {
            return DynamicMessage.parseFrom(type, request) != null;
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    /** Sends and receives encoded messages as they are. */
    private record Bytes() implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] bytes) {
            return new ByteArrayInputStream(bytes);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
