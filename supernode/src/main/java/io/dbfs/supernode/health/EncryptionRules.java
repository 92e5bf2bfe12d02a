package io.dbfs.supernode.health;

import io.dbfs.common.HealthCode;
import io.dbfs.common.security.EncryptionMembers;
import io.dbfs.common.text.Quoting;
import io.dbfs.proto.DirectoryProtection;
import io.dbfs.proto.DirectoryStatus;
import io.dbfs.proto.EncryptionStatus;
import java.util.function.Consumer;

/** Checks the data directories of an encrypted system. */
final class EncryptionRules {
    private EncryptionRules() {}

    static void check(HealthInputs system, Consumer<Finding> found) {
        EncryptionStatus encryption = system.status().getEncryption();
        if (encryption.getRecoveryKey().isEmpty()) {
            return;
        }
        for (DirectoryStatus directory : encryption.getDirectoriesList()) {
            if (directory.getProtection() == DirectoryProtection.DIRECTORY_PLAIN) {
                found.accept(new Finding(
                        HealthCode.NOT_ENCRYPTED,
                        directory.getMember(),
                        directory.getProblem().isEmpty()
                                ? "its data directory has not been converted"
                                : Quoting.line(directory.getProblem())));
            }
            if (!directory.getExposedKeyFile().isEmpty() && !EncryptionMembers.isNode(directory.getMember())) {
                found.accept(new Finding(
                        HealthCode.KEY_ON_DATA_DISK,
                        directory.getMember(),
                        Quoting.line(directory.getExposedKeyFile()) + " is on the same disk as the data"));
            }
        }
    }
}
