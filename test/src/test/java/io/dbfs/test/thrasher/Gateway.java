package io.dbfs.test.thrasher;

import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.dbfs.files.Destination;
import io.dbfs.files.ExistingTarget;
import io.dbfs.files.RestoreRequest;
import io.dbfs.files.WatchReply;
import io.dbfs.files.WatchRequest;
import io.dbfs.rpc.Overload;
import io.dbfs.services.client.ClientAccess;
import io.dbfs.services.client.FilesClient;
import io.dbfs.test.harness.ServerProcess;
import io.dbfs.test.harness.Shell;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A gateway process, and clients for its gRPC and S3 interfaces. Requests throw {@link CallFailure}. Thread-safe. */
final class Gateway implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern UPLOAD_ID = Pattern.compile("<UploadId>(.*)</UploadId>");

    private final Site site;
    private final Site.Host host;
    private final Journal journal;
    private final ServerProcess process;
    private final FilesClient files;
    private final String credentials;

    record Reply(String etag, ByteString body) {}

    Gateway(Site site, Admin admin, Journal journal) throws IOException {
        this.site = site;
        this.journal = journal;
        host = site.clientHosts().get(1);
        site.write("gateway.yaml", """
                role: gateway
                address: %1$s:7600
                s3: %1$s:7900
                s3_tls: false
                transfer_expiry: 1m
                supernodes: [%2$s]
                security: %3$s
                """.formatted(
                        host.address(), Site.SUPERNODES, host.security().path()));
        process = site.process(host, "gateway", "gateway");
        admin.run("user add thrasher --uid 0 --gid 0 --replace");
        JsonObject key = admin.object("user s3-key thrasher");
        credentials = key.get("id").getAsString() + ":" + key.get("secret").getAsString();
        files = new FilesClient(
                List.of(host.address() + ":7600"),
                ClientAccess.withToken(
                        admin.object("user token thrasher").get("token").getAsString()),
                TIMEOUT);
    }

    Site.Host host() {
        return host;
    }

    ServerProcess process() {
        return process;
    }

    void start() {
        if (!process.isAlive()) {
            host.faults().start(process);
        }
    }

    /** Returns the errors of a trivial request to each interface. */
    List<String> problems() {
        try {
            s3("GET", "/", ByteString.EMPTY);
            call("stat /", () -> files.stat(ByteString.copyFromUtf8("/"), true));
            return List.of();
        } catch (CallFailure e) {
            return List.of(e.toString());
        }
    }

    void upload(String path, ByteString data) {
        Destination destination =
                Destination.newBuilder().setPath(ByteString.copyFromUtf8(path)).build();
        call(
                "upload " + path,
                () -> files.upload(offset -> data.substring((int) offset).newInput(), destination, bytes -> {}));
    }

    ByteString download(String path) {
        ByteString.Output data = ByteString.newOutput();
        call("download " + path, () -> files.download(ByteString.copyFromUtf8(path), 0, data, bytes -> {}));
        return data.toByteString();
    }

    void restore(String snapshot, String path) {
        call(
                "restore " + snapshot + " " + path,
                () -> files.restore(
                        RestoreRequest.newBuilder()
                                .setSnapshot(snapshot)
                                .setPath(ByteString.copyFromUtf8(path))
                                .setExisting(ExistingTarget.EXISTING_TARGET_REPLACE)
                                .build(),
                        progress -> {}));
    }

    void watch(WatchRequest request, Predicate<WatchReply> consumer) {
        call("watch " + request.getCursor(), () -> files.watch(request, consumer));
    }

    private interface Request {
        void send() throws IOException;
    }

    private void call(String text, Request request) {
        journal.trace(text);
        try {
            request.send();
        } catch (StatusRuntimeException e) {
            throw new CallFailure(
                    Optional.ofNullable(e.getTrailers())
                            .map(trailers -> trailers.get(Overload.REASON))
                            .orElse("EIO"),
                    text + ": " + e);
        } catch (IOException e) {
            throw new CallFailure("EIO", text + ": " + e);
        }
    }

    void uploadMultipart(String path, ByteString data) {
        String upload = path + "?uploadId="
                + UPLOAD_ID
                        .matcher(s3("POST", path + "?uploads=", ByteString.EMPTY)
                                .body()
                                .toStringUtf8())
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
        String etag = s3("PUT", upload.replace("?", "?partNumber=1&"), data).etag();
        s3(
                "POST",
                upload,
                ByteString.copyFromUtf8("<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>" + etag
                        + "</ETag></Part></CompleteMultipartUpload>"));
    }

    Reply s3(String method, String resource, ByteString body) {
        journal.trace(method + " " + resource);
        Path sent = site.file(Thread.currentThread().threadId() + ".sent");
        Path received = site.file(Thread.currentThread().threadId() + ".received");
        try {
            Files.write(sent, body.toByteArray());
            Files.write(received, new byte[0]);
            Shell.Result result = Shell.tryRun(Path.of("/"), TIMEOUT.multipliedBy(2), """
                    exec curl -sS --fail-with-body --noproxy '*' --aws-sigv4 aws:amz:any:s3 --user '%s' \
                    -H x-amz-content-sha256:UNSIGNED-PAYLOAD -H content-type:application/octet-stream \
                    -X %s --data-binary @%s -o %s -w '%%header{etag}' 'http://%s:7900%s'
                    """.formatted(
                            credentials, method, sent, received, host.address(), resource));
            ByteString reply = ByteString.copyFrom(Files.readAllBytes(received));
            // A slow request reports its error in the body of a reply with status 200.
            String start = reply.substring(0, Math.min(reply.size(), 500)).toStringUtf8();
            if (result.status() != 0 || start.contains("<Error>")) {
                throw new CallFailure(errnoOf(start), method + " " + resource + ": " + result.output() + start);
            }
            return new Reply(result.output(), reply);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String errnoOf(String error) {
        return error.contains("Quota")
                ? "EDQUOT"
                : error.contains("Storage") ? "ENOSPC" : error.contains("NoSuchKey") ? "ENOENT" : "EIO";
    }

    @Override
    public void close() {
        files.close();
    }
}
