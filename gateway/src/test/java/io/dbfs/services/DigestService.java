package io.dbfs.services;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.dbfs.services.file.Digests;
import io.dbfs.services.file.Download;
import io.dbfs.services.file.FileStore;
import io.dbfs.services.path.FilePath;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.security.MessageDigest;
import java.util.function.Supplier;

/** A service as others add it: the SHA-256 of a file. */
public final class DigestService implements FileService {
    static final MethodDescriptor<BytesValue, BytesValue> SHA256 = MethodDescriptor.<BytesValue, BytesValue>newBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("test.Digest/Sha256")
            .setRequestMarshaller(ProtoUtils.marshaller(BytesValue.getDefaultInstance()))
            .setResponseMarshaller(ProtoUtils.marshaller(BytesValue.getDefaultInstance()))
            .build();

    private static final int PART_BYTES = 1 << 16;

    @Override
    public BindableService bind(Supplier<FileStore> files) {
        return () -> ServerServiceDefinition.builder("test.Digest")
                .addMethod(SHA256, ServerCalls.asyncUnaryCall((path, client) -> reply(files.get(), path, client)))
                .build();
    }

    private static void reply(FileStore files, BytesValue path, StreamObserver<BytesValue> client) {
        try (Download file = files.download(CallerIdentity.current(), FilePath.parse(path.getValue()))) {
            MessageDigest digest = Digests.sha256();
            long offset = 0;
            for (ByteString part = file.read(0, PART_BYTES); !part.isEmpty(); part = file.read(offset, PART_BYTES)) {
                digest.update(part.asReadOnlyByteBuffer());
                offset += part.size();
            }
            client.onNext(BytesValue.of(ByteString.copyFrom(digest.digest())));
            client.onCompleted();
        } catch (RuntimeException e) {
            client.onError(Failures.of(e));
        }
    }
}
