package io.dbfs.cli.health;

import io.dbfs.cli.options.CommonOptions;
import io.dbfs.cli.options.Logs;
import io.dbfs.cli.system.SystemAccess;
import io.dbfs.cli.system.SystemOptions;
import io.dbfs.client.codec.SessionCalls;
import io.dbfs.daemon.process.CommandFailure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code dbfs health forget HOST[:DIR]}. */
@Command(
        name = "forget",
        description = {
            "Stops reporting the persistent mounts of a retired host as missing.",
            "A mount is tracked again when it next starts."
        },
        footer = {"dbfs health forget web3", "dbfs health forget web3:/mnt/dbfs"})
final class HealthForgetCommand implements Runnable {
    @Mixin
    private CommonOptions common;

    @Mixin
    private SystemOptions system;

    @Parameters(
            index = "0",
            paramLabel = "HOST[:DIR]",
            description = "The host, or one of its mounts, as shown by `dbfs health`.")
    private String mount;

    @Override
    public void run() {
        Logs.ofTool(common);
        int separator = mount.indexOf(":/");
        String host = separator < 0 ? mount : mount.substring(0, separator);
        String mountPoint = separator < 0 ? "" : mount.substring(separator + 1);
        if (host.isEmpty() || host.contains("/")) {
            throw CommandFailure.usage("'" + mount + "' names no host (expected: HOST or HOST:DIR)");
        }
        try (SystemAccess access = new SystemAccess(system)) {
            Object unused = access.supernode(calls -> calls.call(SessionCalls.expectMount(host, mountPoint, false)));
        }
    }
}
