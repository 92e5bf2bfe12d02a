package io.dbfs.client.codec;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.MessageLite;
import io.dbfs.client.model.NameCommand;
import io.dbfs.common.Caller;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.proto.NameOutcome;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class NameCallsTest {
    @Test
    void aStagingDirectoryFailsIfTheLeaderHasIgnoredItsPolicySource() {
        CommandCall<?, ?> call = NameCalls.execute(
                Caller.ROOT,
                NameCommand.Create.stagingDirectory(Name.of("staging"), 0700, InodeId.ROOT),
                (file, capability) -> {});
        NameOutcome earlierRelease = NameOutcome.newBuilder().setCreated(true).build();

        assertEquals(
                Errno.EOPNOTSUPP,
                assertThrows(FsException.class, () -> decode(call, earlierRelease))
                        .errno());
        assertDoesNotThrow(() -> decode(
                call, earlierRelease.toBuilder().setPolicySourceUsed(true).build()));
    }

    private static <W extends MessageLite> Object decode(CommandCall<W, ?> call, NameOutcome outcome)
            throws IOException {
        return call.translation().apply(call.parser().parseFrom(outcome.toByteString()));
    }
}
