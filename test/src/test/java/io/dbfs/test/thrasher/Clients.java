package io.dbfs.test.thrasher;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** The mounts and the gateway. The workload uses one hard mount and one with the default options. */
final class Clients implements AutoCloseable {
    private final Tasks tasks;
    private final List<ClientMount> mounts;
    private final ClientMount fresh;
    private final Gateway gateway;

    Clients(Site site, Admin admin) throws IOException {
        tasks = admin.tasks();
        mounts = List.of(
                new ClientMount(site, site.clientHosts().get(0), "hard", "hard"),
                new ClientMount(site, site.clientHosts().get(1), "soft", "rw"));
        fresh = new ClientMount(site, site.clientHosts().get(0), "fresh", "noatime");
        gateway = new Gateway(site, admin, admin.journal());
    }

    List<ClientMount> mounts() {
        return mounts;
    }

    /** Returns the mount that is started for each check, so that it has nothing cached. */
    ClientMount fresh() {
        return fresh;
    }

    Gateway gateway() {
        return gateway;
    }

    /** Starts those that are not running, and waits until all of them serve. */
    void start() {
        gateway.start();
        all().forEach(ClientMount::start);
        tasks.await(
                "the mounts are served",
                () -> all().filter(mount -> !mount.isServed())
                        .map(ClientMount::name)
                        .toList());
        tasks.await("the gateway serves", gateway::problems);
    }

    void stop() {
        all().forEach(ClientMount::unmount);
        gateway.host().faults().stop(gateway.process());
        gateway.host().faults().remove(gateway.process());
    }

    private Stream<ClientMount> all() {
        return Stream.concat(mounts.stream(), Stream.of(fresh));
    }

    @Override
    public void close() {
        try (gateway) {
            all().forEach(ClientMount::close);
        }
    }
}
