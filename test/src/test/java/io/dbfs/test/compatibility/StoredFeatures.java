package io.dbfs.test.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import io.dbfs.test.compatibility.ReleaseFixture.Mounted;
import io.dbfs.test.harness.Await;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Checks the snapshots, quotas, packs, replica policy and S3 objects that scripts/lib/release-features.sh has stored. */
final class StoredFeatures {
    /** A fixture that has this file has the features. */
    static final String MARKER = "snapshot-stored";

    private final ReleaseFixture fixture;
    private final StoredSystem system;
    private final StoredBucket bucket;

    StoredFeatures(ReleaseFixture fixture, StoredSystem system) throws IOException {
        this.fixture = fixture;
        this.system = system;
        this.bucket = new StoredBucket(fixture);
    }

    /** Changes nothing. */
    void assertPresent(Mounted mount) throws Exception {
        // The snapshot "stored" is in the databases, and "logged" is only in the Raft logs.
        for (String snapshot : List.of("stored", "logged")) {
            assertEquals(
                    fixture.expected("snapshot-" + snapshot),
                    mount.describe("history/.snapshots/" + snapshot)
                            .replaceAll("(?m)^(\\.\\S*) \\d+ ([a-z] )", "$1 $2"));
        }
        assertQuotas(mount);
        mount.run("for i in $(seq 8); do seq $i 2000 | cmp - packed/f$i; done");
        assertPacked("/packed/f1");
        assertEquals(
                1,
                system.json("policy show /single")
                        .getAsJsonObject()
                        .get("replicas")
                        .getAsInt());
        assertReplicas(1, "/single/file");
        assertReplicas(2, "/limited/file");
        assertObjects();
    }

    private void assertQuotas(Mounted mount) {
        Await.until("the quotas and their usage are as the release reported them", StoredSystem.TIMEOUT, () -> {
            ReleaseDataTest.assertJsonIncludes(fixture.expected("quota-list.json"), system.admin("quota list --json"));
            return true;
        });
        String refusal = mount.run("fails fallocate -l 2M limited/file 2>&1");
        assertTrue(refusal.contains("Disk quota exceeded"), refusal);
    }

    /** A write of at most 32 KiB is stored in the metadata, and leaves it only for a pack. */
    private void assertPacked(String path) {
        JsonObject file = system.json("info " + path).getAsJsonObject().getAsJsonObject("contents");
        assertEquals(0, file.get("inline_bytes").getAsLong(), file::toString);
        assertEquals(1, file.get("chunks").getAsLong(), file::toString);
    }

    private void assertReplicas(int expected, String path) {
        JsonObject file = system.json("why " + path).getAsJsonObject();
        JsonObject chunks = file.getAsJsonArray("groups").get(0).getAsJsonObject();
        assertEquals(expected, file.get("replicas").getAsInt(), file::toString);
        assertEquals(expected, chunks.getAsJsonArray("nodes").size(), file::toString);
    }

    private void assertObjects() throws Exception {
        Await.until(
                "the stored key is accepted",
                StoredSystem.TIMEOUT,
                () -> bucket.get("?list-type=2")
                        .body()
                        .matches("(?s).*<Key>multipart</Key>.*<Key>reports/plain.csv</Key>.*"));
        HttpResponse<String> plain = bucket.get("/reports/plain.csv");
        assertEquals("a,b,c", plain.body());
        assertEquals(Optional.of("text/csv"), plain.headers().firstValue("Content-Type"));
        assertEquals(Optional.of("release"), plain.headers().firstValue("x-amz-meta-origin"));
        assertEquals(etag("a,b,c".getBytes(UTF_8), ""), plain.headers().firstValue("ETag"));
        assertContains("<Key>state</Key><Value>final</Value>", bucket.get("/reports/plain.csv?tagging="));

        HttpResponse<String> multipart = bucket.get("/multipart");
        byte[] part = MessageDigest.getInstance("MD5").digest("the only part".getBytes(UTF_8));
        assertEquals("the only part", multipart.body());
        assertEquals(etag(part, "-1"), multipart.headers().firstValue("ETag"));
        assertContains("<Prefix>scratch/</Prefix>", bucket.get("?lifecycle="));
    }

    private static Optional<String> etag(byte[] hashed, String suffix) throws Exception {
        return Optional.of(
                '"' + HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(hashed)) + suffix + '"');
    }

    private static void assertContains(String expected, HttpResponse<String> response) {
        assertTrue(response.body().contains(expected), response.body());
    }

    /** Uses each feature anew, and leaves the stored quotas and their usage as they were. */
    void assertUsable(Mounted mount, String name) throws Exception {
        mount.run("seq 20000 > single/%1$s && seq 2000 > packed/%1$s && sync single/%1$s packed/%1$s single packed"
                .formatted(name));
        assertReplicas(1, "/single/" + name);
        system.admin("policy set /packed --replicas 2 --yes");
        system.admin("gc");
        Await.until("the new file is packed", StoredSystem.TIMEOUT, () -> {
            assertPacked("/packed/" + name);
            return true;
        });

        system.admin("snapshot create " + name);
        mount.run("rm single/%1$s && seq 20000 | cmp - single/.snapshots/%1$s/%1$s".formatted(name));
        system.admin("quota set /limited --bytes 1M");

        assertEquals(200, bucket.send("PUT", "/empty-" + name, "").statusCode());
        mount.run("rm bucket/empty-" + name);
    }
}
