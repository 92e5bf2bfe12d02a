package io.dbfs.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class GatewayNameTest {
    @Test
    void theTextIsThatOfEarlierReleases() {
        assertEncoding("gateway", GatewayName.WITHOUT_S3);
        assertEncoding("gateway with S3 at https://a:9000", GatewayName.withS3("https://a:9000"));
    }

    @Test
    void aMountIsNotAGateway() {
        assertEquals(Optional.empty(), GatewayName.fromMountPoint("/mnt/gateway"));
    }

    private static void assertEncoding(String text, GatewayName name) {
        assertEquals(text, name.toMountPoint());
        assertEquals(Optional.of(name), GatewayName.fromMountPoint(text));
    }
}
