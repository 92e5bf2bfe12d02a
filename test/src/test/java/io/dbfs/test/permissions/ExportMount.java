package io.dbfs.test.permissions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.test.harness.DbfsCommand;
import io.dbfs.test.harness.DefaultSystem;
import io.dbfs.test.harness.Deployment;
import io.dbfs.test.harness.MountProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A new export of the shared system that squashes users to {@link SquashedTree#ANONYMOUS}, and a mount that is limited to it.
 *
 * @param exported the export's directory on the unrestricted mount
 */
record ExportMount(String name, Path exported, MountProcess process) implements AutoCloseable {
    /** @param squash {@code --root-squash} or {@code --all-squash} */
    static ExportMount start(Path scratch, String squash, String... options) throws IOException {
        Deployment system = DefaultSystem.get();
        Path exported = DefaultSystem.newDirectory();
        String name = String.valueOf(exported.getFileName());
        String host = scratch.resolve(name).toString();
        dbfs(
                "export",
                "create",
                name,
                "--path",
                "/" + name,
                squash,
                SquashedTree.ANONYMOUS.uid() + ":" + SquashedTree.ANONYMOUS.gid());
        String token = system.token("token", "create", "--role", "mount", "--export", name);
        dbfs(
                "join",
                token,
                "--address",
                "127.0.0.1",
                "--name",
                name,
                "--config",
                host,
                "--data",
                host + "-data",
                "--no-start");
        List<String> all = new ArrayList<>(List.of(options));
        all.add("security=" + host + "/security");
        Path log = Path.of(host + ".log");
        MountProcess process = MountProcess.start(
                DbfsCommand.DAEMONS, system.supernodeAddresses(), Path.of(host + "-mount"), all, log);
        return new ExportMount(name, exported, process);
    }

    Path path() {
        return process.path();
    }

    private static void dbfs(String... arguments) {
        DbfsCommand.Result result = DefaultSystem.get().dbfs(arguments);
        assertEquals(0, result.status(), result::err);
    }

    @Override
    public void close() {
        process.close();
        dbfs("export", "remove", name);
    }
}
