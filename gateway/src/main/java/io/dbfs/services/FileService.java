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
     * Creates the gRPC service, whose methods may block. Use {@link CallerIdentity#current} to identify the caller and
     * {@link Failures#of} to report failures.
     *
     * @param files supplies the filesystem; it connects on first use, so use it in calls and not in this method
     */
    BindableService bind(Supplier<FileStore> files);
}
