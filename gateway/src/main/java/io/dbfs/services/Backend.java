package io.dbfs.services;

import io.dbfs.common.fs.FileSystem;
import io.dbfs.rpc.Channels;
import io.dbfs.services.file.DownloadCache;
import io.dbfs.services.file.FileStore;
import io.dbfs.services.file.Removal;
import io.dbfs.services.file.Transfers;
import io.dbfs.services.file.Uploads;
import io.dbfs.services.path.UserDirectory;
import io.dbfs.services.path.UserSource;
import io.dbfs.services.watch.ChangeLogs;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The operations behind the services, on a connected filesystem. Thread-safe. */
record Backend(
        FileSystem fileSystem,
        FileStore files,
        Uploads uploads,
        Transfers transfers,
        Removal removal,
        ChangeLogs changeLogs,
        FileSearch search,
        UserDirectory users,
        LongSupplier wallNanos) {
    /** @param supernodes returns host:port of each known supernode process */
    static Backend of(
            FileSystem fileSystem, Supplier<List<String>> supernodes, GatewayConfig config, LongSupplier wallNanos) {
        FileStore files = new FileStore(fileSystem, new DownloadCache(config.downloadCacheBytes()), config.streams());
        Uploads uploads = new Uploads(files);
        return new Backend(
                fileSystem,
                files,
                uploads,
                new Transfers(files, uploads, config.transferLifetime(), Transfers.PER_USER_MAX, wallNanos),
                new Removal(files),
                new ChangeLogs(supernodes, new Channels(config.security()), wallNanos),
                new FileSearch(
                        fileSystem,
                        files,
                        new SearchClient(supernodes, config.host(), new Channels(config.security()))),
                new UserDirectory(
                        UserSource.of(supernodes, new Channels(config.security())),
                        System::nanoTime,
                        InstantSource.system()),
                wallNanos);
    }

    /** Writes back and disconnects. */
    void close() {
        changeLogs.close();
        search.close();
        users.close();
        fileSystem.close();
    }
}
