package io.dbfs.setup;

import io.dbfs.common.CommandFailure;
import io.dbfs.common.HealthCode;
import io.dbfs.common.security.RecoveryKey;
import io.dbfs.common.security.Role;
import io.dbfs.host.CommandError;
import io.dbfs.server.ServerFile;
import io.dbfs.server.encryption.Disks;
import io.dbfs.server.encryption.EncryptionMark;
import io.dbfs.server.encryption.RecoveryText;
import io.dbfs.server.encryption.ServerStorage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** The steps of {@code dbfs init} and {@code dbfs join} that concern encryption at rest. */
record EncryptionSetup(HostPlan plan, PrintWriter out) {
    /** Returns whether this host's supernode process belongs to an encrypted system. */
    boolean isOn() throws IOException {
        return !mark(Role.SUPERNODE).read().isEmpty();
    }

    /** Fails unless an encrypted system can be created on this host. */
    void requirePossible() throws IOException {
        if (Files.exists(plan.supernodeFile()) || Files.exists(plan.clientFile())) {
            throw CommandFailure.failed(
                    "--encrypt: this host already belongs to a system; to encrypt that, run: dbfs encryption enable");
        }
        ServerStorage.requireSuitable(data(Role.SUPERNODE));
        ServerStorage.requireSuitable(data(Role.NODE));
    }

    /** Creates and prints the recovery key of a new system. */
    void begin() throws IOException {
        RecoveryKey recovery = RecoveryKey.create();
        out.println();
        RecoveryText.print(recovery, out);
        out.println();
        mark(Role.NODE).write(recovery.publicKey());
        mark(Role.SUPERNODE).write(recovery.publicKey());
    }

    /** Returns why new servers with these roles could not encrypt their data. Only the supernode knows whether they have to. */
    Optional<String> obstacle(Set<Role> roles) {
        try {
            if (roles.contains(Role.SUPERNODE) && Files.notExists(plan.supernodeFile())) {
                ServerStorage.requireSuitable(data(Role.SUPERNODE));
            }
            if (roles.contains(Role.NODE) && Files.notExists(plan.nodeFile())) {
                for (DiskArgument disk : plan.disks()) {
                    ServerStorage.requireSuitable(disk.path());
                }
                ServerStorage.requireSuitable(data(Role.NODE));
            }
            return Optional.empty();
        } catch (IOException unsuitable) {
            return Optional.of(CommandError.about(unsuitable).line());
        }
    }

    /** Checks a server that has its certificate, which may come from an earlier attempt or from an older supernode. */
    void requireSuitable(Role role) throws IOException {
        mark(role).requireSuitable(data(role));
    }

    /** Announces the health finding for a supernode process whose key is stored with its data. */
    void warnOfExposedKey() throws IOException {
        ServerFile server = new ServerFile(Role.SUPERNODE, plan.supernodeFile());
        if (isOn() && !Disks.OF_HOST.isEncrypted(server.data())) {
            server.key().exposedFile(server.data()).ifPresent(file -> {
                out.println(
                        "warning  the key " + file + " is on the same disk as the data, so a stolen disk can be read.");
                out.println("         `dbfs health` reports " + HealthCode.KEY_ON_DATA_DISK
                        + " until you move the key to another device and set `key_file` or");
                out.println("         `key_command` in " + server.path()
                        + ". On further hosts, join with --key-file or --key-command.");
            });
        }
    }

    private EncryptionMark mark(Role role) {
        return new EncryptionMark(plan.security().of(role));
    }

    private Path data(Role role) {
        return role == Role.SUPERNODE ? plan.data().resolve("supernode") : plan.nodeData();
    }
}
