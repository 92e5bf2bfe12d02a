package io.dbfs.backup.restic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.common.CommandFailure;
import io.dbfs.proto.RepositorySecrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RepositoryAccessTest {
    private static final RepositorySecrets LOGIN = RepositorySecrets.newBuilder()
            .setPassword("open")
            .putEnvironment("RESTIC_REST_USERNAME", "me")
            .putEnvironment("RESTIC_REST_PASSWORD", "se$ame @1")
            .build();

    @Test
    void nothingThatCouldRunACommandIsAccepted() {
        for (String location : List.of(
                "",
                "rclone:remote:",
                "sftp:-oProxyCommand=x:/a",
                "sftp://me@-oProxyCommand=x//a",
                "rest:https://me:secret@host/")) {
            CommandFailure refusal =
                    assertThrows(CommandFailure.class, () -> new RepositoryAccess(location, LOGIN), location);
            assertFalse(String.valueOf(refusal.getMessage()).contains("secret"));
        }
        for (String variable : List.of("LD_PRELOAD", "PATH", "RESTIC_PASSWORD_COMMAND")) {
            RepositorySecrets secrets =
                    LOGIN.toBuilder().putEnvironment(variable, "x").build();
            assertThrows(CommandFailure.class, () -> new RepositoryAccess("/a", secrets));
        }
    }

    @Test
    void theCallersCredentialsAreReplacedAndMessagesHaveNoSecrets() {
        RepositoryAccess access = new RepositoryAccess("rest:https://host:8000/a", LOGIN);
        Map<String, String> environment =
                new HashMap<>(Map.of("AWS_PROFILE", "mine", "RESTIC_PASSWORD_FILE", "mine", "https_proxy", "mine"));
        access.applyTo(environment);
        assertFalse(environment.containsValue("mine"));
        assertEquals("rest:https://me:se%24ame%20%401@host:8000/a", environment.get("RESTIC_REPOSITORY"));
        assertEquals(access + " ***", access.redact(environment.get("RESTIC_REPOSITORY") + " se$ame @1"));
    }

    @Test
    void filesAreReadAsEditorsSaveThem(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("file");
        String mark = Character.toString(0xfeff);
        assertEquals("a b", RepositoryAccess.readPassword(Files.writeString(file, mark + "a b\r\n")));
        assertEquals(
                Map.of("A", "x=y", "B", "z"),
                RepositoryAccess.readVariables(
                        Files.writeString(file, mark + "# keys\r\nexport A=\"x=y\"\r\n\r\nB=z")));
        Files.writeString(file, "a", StandardCharsets.UTF_16LE);
        assertThrows(CommandFailure.class, () -> RepositoryAccess.readPassword(file));
    }
}
