package io.dbfs.client.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.security.SignedCapability;
import io.dbfs.proto.GetCapabilitiesReply;
import io.dbfs.proto.GetCapabilitiesRequest;
import io.dbfs.rpc.leader.FixedLocator;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RetryPolicy;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** When a limited mount asks for its rights, by a clock that tests set. */
final class FileCapabilitiesTest {
    private static final Duration VALIDITY = Duration.ofMinutes(10);
    private static final InodeId FILE = new InodeId(7);

    private long now = 1000;
    private final Supernode supernode = new Supernode();
    private final FileCapabilities capabilities = FileCapabilities.from(
            new GroupCalls(
                    "supernode",
                    new FixedLocator(() -> List.of("a:1"), () -> now),
                    address -> supernode,
                    RetryPolicy.of(Duration.ofMinutes(1)),
                    new GroupCalls.Waits(() -> now, nanos -> now += nanos, new Random(0))),
            () -> now);

    /** The first byte of the right that a request for the file has, which counts the replies. */
    private int right() {
        return capabilities.with(
                () -> List.of(FILE), rights -> (int) rights.get(0).encoded()[0]);
    }

    private void pass(Duration time) {
        now += time.toNanos();
    }

    @Test
    void aRightIsRenewedLongBeforeItEnds() {
        assertEquals(1, right());
        pass(VALIDITY.dividedBy(3));
        assertEquals(1, right());
        pass(VALIDITY.dividedBy(3));
        assertEquals(2, right());
    }

    @Test
    void withoutTheSupernodeItIsUsedToItsEnd() {
        assertEquals(1, right());
        supernode.stopped = true;
        pass(VALIDITY.dividedBy(2));
        assertEquals(1, right());
        int asked = supernode.asked.size();
        assertEquals(1, right());
        assertEquals(asked, supernode.asked.size(), "it does not wait again soon");
        pass(VALIDITY.dividedBy(2));
        FsException failure = assertThrows(FsException.class, this::right);
        assertEquals(Errno.ETIMEDOUT, failure.errno());
        supernode.stopped = false;
        assertEquals(2, right());
    }

    @Test
    void aRefusedRightIsReplacedOnce() {
        List<Integer> sent = new ArrayList<>();
        FsException refusal = assertThrows(
                FsException.class,
                () -> capabilities.with(() -> List.of(FILE), rights -> {
                    sent.add((int) rights.get(0).encoded()[0]);
                    throw new FsException(Errno.EACCES);
                }));
        assertEquals(Errno.EACCES, refusal.errno());
        assertEquals(List.of(1, 2), sent);
    }

    @Test
    void thoseOfManyFilesComeInParts() {
        List<InodeId> files =
                LongStream.rangeClosed(1, 2500).mapToObj(InodeId::new).toList();
        List<SignedCapability> rights = capabilities.with(() -> files, all -> all);
        assertEquals(2500, rights.size());
        assertEquals(List.of(1000, 1000, 500), supernode.asked);
    }

    @Test
    void aMountOfTheWholeTreeAsksForNothing() {
        assertEquals(
                List.of(),
                FileCapabilities.unneeded()
                        .with(
                                () -> {
                                    throw new AssertionError("nobody needs to know");
                                },
                                rights -> rights));
    }

    /** Gives every right; does not reply while it is stopped. */
    private final class Supernode extends Channel {
        /** Numbers of files. */
        private final List<Integer> asked = new ArrayList<>();

        private boolean stopped;
        private int replies;

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new ClientCall<>() {
                private @Nullable Listener<A> listener;
                private @Nullable GetCapabilitiesRequest request;

                @Override
                public void start(Listener<A> responses, Metadata headers) {
                    listener = responses;
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}

                @Override
                public void sendMessage(Q message) {
                    request = (GetCapabilitiesRequest) message;
                    asked.add(request.getInodesCount());
                }

                @Override
                @SuppressWarnings("unchecked") // There is one method.
                public void halfClose() {
                    if (listener == null || request == null) {
                        throw new IllegalStateException("not started");
                    }
                    if (stopped) {
                        listener.onClose(Status.UNAVAILABLE, new Metadata());
                        return;
                    }
                    replies++;
                    GetCapabilitiesReply.Builder reply =
                            GetCapabilitiesReply.newBuilder().setValidSeconds((int) VALIDITY.toSeconds());
                    request.getInodesList()
                            .forEach(inode -> reply.addCapabilities(ByteString.copyFrom(new byte[] {(byte) replies})));
                    listener.onMessage((A) reply.build());
                    listener.onClose(Status.OK, new Metadata());
                }
            };
        }

        @Override
        public String authority() {
            return "supernode";
        }
    }
}
