package io.dbfs.test.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.google.common.reflect.ClassPath;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.dbfs.files.FilesGrpc;
import io.dbfs.test.harness.Await;
import io.dbfs.test.security.BoundaryRequests.Case;
import io.dbfs.testing.Seeds;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.grpc.protobuf.ProtoUtils;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * Sends boundary values in each field of each call. A server must answer or refuse in time, log no error, keep serving, and leave no
 * thread working. The calls and their fields are found by reflection, so new ones are covered.
 */
@Timeout(600)
final class BoundaryValuesTest {
    private static final int DEADLINE_SECONDS = 45;
    private static final Set<Code> UNCLEAR =
            Set.of(Code.INTERNAL, Code.UNKNOWN, Code.UNAVAILABLE, Code.DEADLINE_EXCEEDED);

    /** Stack frames of a thread that serves a call. */
    private static final Pattern SERVING = Pattern.compile(
            "io\\.grpc\\.stub\\.ServerCalls.*|io\\.dbfs\\.services\\.(ReplyStream|UploadStream|watch\\.WatchCall)");

    @TempDir
    Path directory;

    private final SplittableRandom random = new SplittableRandom(Seeds.ofRun());
    private final Set<String> faults = new ConcurrentSkipListSet<>();
    private volatile String current = "";

    /** Servers log every unexpected exception as an error, including those that become EIO. */
    private final AppenderBase<ILoggingEvent> errors = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getLevel() == Level.ERROR) {
                String cause = event.getThrowableProxy() == null
                        ? ""
                        : event.getThrowableProxy().getClassName();
                faults.add(current + ": logged " + event.getMessage() + " " + cause);
            }
        }
    };

    @BeforeEach
    void recordErrors() {
        errors.start();
        ((Logger) LoggerFactory.getLogger("io.dbfs")).addAppender(errors);
    }

    @AfterEach
    void stopRecording() {
        ((Logger) LoggerFactory.getLogger("io.dbfs")).detachAppender(errors);
    }

    @Test
    void theFileApiRefusesClearly() throws IOException {
        probe(methods(FilesGrpc.getServiceDescriptor()).toList());
    }

    /** Each call gets a new system, because some revoke certificates or remove nodes. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("callsOfMembers")
    void theCallsOfMembersAreRefusedClearly(MethodDescriptor method) throws IOException {
        probe(List.of(method));
    }

    static List<Named<MethodDescriptor>> callsOfMembers() throws IOException, ReflectiveOperationException {
        List<Named<MethodDescriptor>> calls = new ArrayList<>();
        for (ClassPath.ClassInfo type :
                ClassPath.from(FilesGrpc.class.getClassLoader()).getTopLevelClasses("io.dbfs.proto")) {
            if (type.getSimpleName().endsWith("Grpc")) {
                methods((ServiceDescriptor)
                                type.load().getMethod("getServiceDescriptor").invoke(null))
                        .forEach(method -> calls.add(Named.of(method.getFullName(), method)));
            }
        }
        return calls;
    }

    private static Stream<MethodDescriptor> methods(ServiceDescriptor service) {
        return service.getMethods().stream()
                .map(method -> ((ProtoMethodDescriptorSupplier) method.getSchemaDescriptor()).getMethodDescriptor());
    }

    private void probe(List<MethodDescriptor> methods) throws IOException {
        Set<Thread> earlier = servingThreads();
        try (ProbedSystem system = new ProbedSystem(directory)) {
            for (MethodDescriptor method : methods) {
                system.populate();
                Channel route = route(system, method);
                for (Case one : new BoundaryRequests(random, system::known).of(method.getInputType())) {
                    current = method.getFullName() + ", " + one.field();
                    Status status = call(route, method, one.request());
                    if (UNCLEAR.contains(status.getCode())) {
                        faults.add(current + ": " + status);
                    }
                }
            }
            assertEquals("", String.join("\n", faults), "seed " + Seeds.ofRun());
            Await.until("no thread serves a call", Duration.ofSeconds(10), () -> earlier.containsAll(servingThreads()));
            system.assertServes();
        }
    }

    /** Finds the server of a call, and a role that may make it. */
    private Channel route(ProbedSystem system, MethodDescriptor method) {
        current = method.getFullName();
        Message empty = DynamicMessage.getDefaultInstance(method.getInputType());
        return system.routes().stream()
                .filter(route -> !Set.of(Code.UNIMPLEMENTED, Code.PERMISSION_DENIED)
                        .contains(call(route, method, empty).getCode()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no server accepts " + method.getFullName()));
    }

    /** Makes a call with one request. A stream may be endless, so it is cancelled after its first reply. */
    private static Status call(Channel server, MethodDescriptor method, Message request) {
        ClientCall<Message, Message> call = server.newCall(
                io.grpc.MethodDescriptor.<Message, Message>newBuilder(
                                ProtoUtils.marshaller(request),
                                ProtoUtils.marshaller(DynamicMessage.getDefaultInstance(method.getOutputType())))
                        .setType(MethodType.UNKNOWN)
                        .setFullMethodName(method.getService().getFullName() + "/" + method.getName())
                        .build(),
                CallOptions.DEFAULT.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS));
        CompletableFuture<Status> outcome = new CompletableFuture<>();
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(Message reply) {
                        if (method.isServerStreaming()) {
                            outcome.complete(Status.OK);
                        }
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        outcome.complete(status);
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(request);
        call.halfClose();
        Status status = outcome.join();
        call.cancel("the test has its answer", null);
        return status;
    }

    private static Set<Thread> servingThreads() {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> Arrays.stream(thread.getValue())
                        .anyMatch(frame -> SERVING.matcher(frame.getClassName()).matches()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
