package io.dbfs.test.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.machine.FeatureLevel;
import io.dbfs.test.compatibility.ReleaseFixture.Mounted;
import io.dbfs.test.harness.Await;
import io.dbfs.test.harness.DbfsCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The servers of a fixture with TLS, which run in this process, and the commands that administer them. */
final class StoredSystem implements AutoCloseable {
    /** Addresses identify Raft members, so the servers must use those in the fixtures. */
    static final String SUPERNODE = "127.0.0.1:19700";

    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ReleaseFixture fixture;
    private final InProcessServers servers = new InProcessServers();

    StoredSystem(ReleaseFixture fixture) {
        this.fixture = fixture;
    }

    List<Path> configurationFiles() {
        return Stream.of("supernode", "disk1", "disk2")
                .map(server -> fixture.resolve("config/" + server + ".yaml"))
                .filter(Files::exists)
                .toList();
    }

    void start() throws IOException {
        servers.start(configurationFiles().toArray(Path[]::new));
    }

    TransportSecurity security() throws IOException {
        return new SecurityDirectory(fixture.resolve("config/security")).open(Role.MOUNT);
    }

    Mounted mount() throws IOException {
        return fixture.mount(SUPERNODE, security());
    }

    /** Runs a command line that needs no server and must succeed, and returns its output. Spaces separate the words. */
    String local(String line) {
        DbfsCommand.Result result = DbfsCommand.runInProcess(fixture.resolve("config/security"), line.split(" ", -1));
        assertEquals(0, result.status(), () -> "dbfs " + line + ": " + result.out() + result.err());
        return result.out();
    }

    /** As {@link #local}, against this system. */
    String admin(String line) {
        return local(line + " --supernodes " + SUPERNODE);
    }

    JsonElement json(String line) {
        return JsonParser.parseString(admin(line + " --json"));
    }

    int featureLevel() {
        return json("upgrade status").getAsJsonObject().get("feature_level").getAsInt();
    }

    /** Returns when the supernode and the cluster use the newest feature level. */
    void finalizeUpgrade() {
        Await.until(
                "the upgrade is finalized",
                TIMEOUT,
                () -> !admin("upgrade finalize").isEmpty());
        Await.until(
                "the cluster has followed",
                TIMEOUT,
                () -> !admin("upgrade status").contains("still at"));
        assertEquals(FeatureLevel.NEWEST, featureLevel());
    }

    @Override
    public void close() {
        servers.close();
    }
}
