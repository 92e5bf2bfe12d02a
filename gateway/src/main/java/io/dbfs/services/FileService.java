package io.dbfs.services;

import io.dbfs.services.file.FileStore;
import io.grpc.BindableService;
import java.util.function.Supplier;

/**
 * A further service of all gateways. A jar in the gateway's directory of services adds one: it names its implementation in {@code
 * META-INF/services/io.dbfs.services.FileService} (see {@link java.util.ServiceLoader}).
 */
public interface FileService {
    /**
     * The gRPC service. Its methods may block. {@link CallerIdentity#current} says who calls, {@link Failures#of} how a failure is sent.
     *
     * @param files the filesystem; connects at the first use, so it is for calls and not for this method
     */
    BindableService bind(Supplier<FileStore> files);
}
