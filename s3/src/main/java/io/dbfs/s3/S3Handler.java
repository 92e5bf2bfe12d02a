package io.dbfs.s3;

import com.google.common.io.ByteStreams;
import io.dbfs.common.FsException;
import io.dbfs.common.TimeSource;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.concurrent.FairShares;
import io.dbfs.common.metrics.CallTimes;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.s3.protocol.S3Action;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Reply;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.protocol.SignedRequest;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.Buckets;
import io.dbfs.s3.store.UserTree;
import io.dbfs.services.GatewayFiles;
import io.dbfs.services.path.ServiceUser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves each request on a thread of its own: authenticates it, admits it, runs its operation, and reports the result. Thread-safe. */
final class S3Handler extends Handler.Abstract {
    /** The limit on concurrent requests. A user who exceeds half of it gets SlowDown. */
    static final int REQUESTS_MAX = 256;

    private static final Logger LOG = LoggerFactory.getLogger(S3Handler.class);
    /** The label of requests that fail before their operation is known. */
    private static final String UNKNOWN = "Unknown";
    /** CORS rules are read before authentication, within the share of this invalid UID. */
    private static final int UNAUTHENTICATED = -1;
    /** A client that is still sending sees the error only if its body is read, which is worth the effort for a part. */
    private static final long DISCARDED_BYTES_MAX = 32 << 20;

    private final S3Config config;
    private final Supplier<GatewayFiles> files;
    private final S3Audit audit;
    private final HeapBudget budget;
    private final TimeSource time;
    private final CallTimes times;
    private final SyncChecksums checksums;
    private final FairShares<Integer> running = new FairShares<>("concurrent S3 requests", REQUESTS_MAX);
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder sentBytes = new LongAdder();
    private final AtomicLong requestIds = new AtomicLong(new SecureRandom().nextLong());

    S3Handler(S3Config config, Supplier<GatewayFiles> files, S3Audit audit, HeapBudget budget, TimeSource time) {
        this.config = config;
        this.files = files;
        this.audit = audit;
        this.budget = budget;
        this.time = time;
        this.checksums = new SyncChecksums(time.monotonic());
        this.times = new CallTimes(time.monotonic());
    }

    void describe(Metrics metrics) {
        times.describe(metrics, "dbfs_s3_request", "S3 requests", "operation");
        metrics.gauge("dbfs_s3_requests_running", "S3 requests in progress.", running::used);
        metrics.counter("dbfs_s3_received_bytes_total", "Bytes in the bodies of S3 requests.", receivedBytes::sum);
        metrics.counter("dbfs_s3_sent_bytes_total", "Bytes in the bodies of S3 replies.", sentBytes::sum);
    }

    @Override
    public boolean handle(Request http, Response response, Callback done) {
        new Exchange(http, response).serve(done);
        return true;
    }

    /** Answers what the HTTP server has refused by itself, such as a malformed request line, in the form that S3 clients parse. */
    boolean handleRefused(Request http, Response response, Callback done) {
        S3Error error =
                HttpStatus.isClientError(response.getStatus()) ? S3Error.INVALID_REQUEST : S3Error.INTERNAL_ERROR;
        String message =
                Objects.toString(http.getAttribute(ErrorHandler.ERROR_MESSAGE), "the request is not valid HTTP");
        response.getHeaders().put("Content-Type", "application/xml");
        Content.Sink.write(response, true, XmlWriter.error(error, message).finish(), done);
        return true;
    }

    /** One request, and what is known about it so far. */
    private final class Exchange {
        private final Request http;
        private final Response response;
        private final S3Reply reply;
        private final long beganNanos = times.now();
        private String operation = UNKNOWN;
        private String bucket = "";
        private @Nullable String user;

        Exchange(Request http, Response response) {
            this.http = http;
            this.response = response;
            this.reply = new S3Reply(
                    response,
                    HexFormat.of().withUpperCase().toHexDigits(requestIds.incrementAndGet()),
                    time.monotonic());
        }

        void serve(Callback done) {
            try {
                Optional<S3Exception> failure = attempt();
                count(failure.map(found -> found.error().code()).orElse(null));
                if (failure.isPresent()) {
                    audit.failed(
                            user, client(), operation, bucket, failure.get().error());
                    if (!reply.fail(failure.get())) {
                        LOG.info(
                                "{} in {} was cut off: {}",
                                operation,
                                bucket,
                                failure.get().explanation());
                        done.failed(new Request.Handler.AbortException(failure.get()));
                        return;
                    }
                }
            } catch (UncheckedIOException clientHasGone) {
                count("ClientDisconnected");
                done.failed(new Request.Handler.AbortException(clientHasGone));
                return;
            }
            done.succeeded();
        }

        private Optional<S3Exception> attempt() {
            try {
                run();
                return Optional.empty();
            } catch (S3Exception e) {
                return Optional.of(e);
            } catch (FsException e) {
                return Optional.of(S3Exception.of(e));
            } catch (UncheckedIOException e) {
                throw e;
            } catch (RuntimeException e) {
                LOG.error("the S3 operation {} failed", operation, e);
                return Optional.of(new S3Exception(S3Error.INTERNAL_ERROR, "the gateway failed; see its log"));
            }
        }

        private void run() {
            S3Request request = new S3Request(http, config.names());
            bucket = request.bucket();
            if (request.method().equals("OPTIONS")) {
                operation = "Preflight";
                applyCors(request, CorsHeaders::answerPreflight);
                return;
            }
            if (request.header("origin").isPresent()) {
                applyCors(request, CorsHeaders::addToReply);
            }
            SignedRequest signed = SignedRequest.verify(
                    request,
                    id -> files.get().users().withS3Key(id),
                    time.wallClock().instant());
            user = signed.user().name();
            int uid = signed.user().ids().uid();
            running.acquire(uid);
            try {
                runAdmitted(signed);
            } catch (S3Exception | FsException e) {
                discardBody(request);
                throw e;
            } finally {
                running.release(uid);
            }
        }

        private void applyCors(S3Request request, Consumer<CorsHeaders> step) {
            running.acquire(UNAUTHENTICATED);
            try {
                step.accept(new CorsHeaders(
                        request, reply, new Buckets(new UserTree(files.get(), ServiceUser.ROOT), config.root())));
            } finally {
                running.release(UNAUTHENTICATED);
            }
        }

        private void runAdmitted(SignedRequest signed) {
            S3Action action = S3Action.of(signed.request());
            operation = action.label();
            GatewayFiles gateway = files.get();
            ServiceUser ids = signed.user().ids();
            Buckets buckets = new Buckets(new UserTree(gateway, ids), config.root());
            S3Operations.run(
                    action,
                    new S3Call(
                            signed,
                            reply,
                            buckets,
                            gateway,
                            budget.account(ids.uid()),
                            http.getComponents().getByteBufferPool(),
                            checksums));
            audit.succeeded(signed.user().name(), client(), action, bucket);
        }

        private void discardBody(S3Request request) {
            boolean isWithheld = request.header("expect").isPresent() && Request.getContentBytesRead(http) == 0;
            if (!isWithheld) {
                try {
                    var _ = ByteStreams.exhaust(ByteStreams.limit(request.input(), DISCARDED_BYTES_MAX));
                } catch (IOException e) {
                    LOG.debug("the body of a failed request is incomplete: {}", e.toString());
                }
            }
        }

        private void count(@Nullable String failure) {
            times.of(operation).ended(beganNanos, failure);
            receivedBytes.add(Math.max(0, Request.getContentBytesRead(http)));
            sentBytes.add(Math.max(0, Response.getContentBytesWritten(response)));
        }

        private String client() {
            return Request.getRemoteAddr(http) + ":" + Request.getRemotePort(http);
        }
    }
}
