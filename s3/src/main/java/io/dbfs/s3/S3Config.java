package io.dbfs.s3;

import io.dbfs.rpc.HostPort;
import io.dbfs.services.path.FilePath;
import java.util.List;

/**
 * The settings of an endpoint.
 *
 * @param address where it listens; port 0 selects a free one
 * @param root the directory whose subdirectories are the buckets
 * @param names the host names and IP addresses by which clients reach it, in lower case; the first is shown to administrators
 * @param usesTls false for plain HTTP, as behind a proxy that terminates TLS
 */
public record S3Config(HostPort address, FilePath root, List<String> names, boolean usesTls) {
    public S3Config {
        names = List.copyOf(names);
        if (names.isEmpty()) {
            throw new IllegalArgumentException("names: none (expected: at least one)");
        }
    }

    String url(int port) {
        return (usesTls ? "https://" : "http://") + new HostPort(names.get(0), port);
    }
}
