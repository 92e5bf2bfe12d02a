package io.dbfs.test.thrasher;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Enables encryption, and rotates keys and certificates. */
record KeyActions(Thrasher run, Dice dice) {
    private static final Pattern RECOVERY_KEY = Pattern.compile("DBFS2-\\S+");

    void encryptOrRotate() {
        String command = !run.site().isEncrypted()
                ? "encryption enable"
                : dice.oneIn(2) ? "encryption rotate" : "encryption rotate --recovery-key";
        run.round(
                Action.ENCRYPTION.label(),
                dice.oneOf(List.of(Site.MAIN, Site.SUPERNODE)),
                Set.of(Round.Event.MAINTENANCE),
                round -> run.admin().runUntil(command, result -> {
                    RECOVERY_KEY
                            .matcher(result.out())
                            .results()
                            .forEach(key -> run.site().saveRecoveryKey(key.group()));
                    return result.status() == 0;
                }));
    }

    void rotateCertificates() {
        run.round(Action.CERTIFICATES.label(), Site.SUPERNODE, Set.of(), round -> {
            dice.idle(0, 3_000);
            run.admin().run("cert rotate-ca");
            run.admin().run("cert renew");
        });
    }
}
