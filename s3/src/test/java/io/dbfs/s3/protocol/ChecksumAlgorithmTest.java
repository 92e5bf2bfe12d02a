package io.dbfs.s3.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.testing.Seeds;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ChecksumAlgorithmTest {
    private static S3ObjectRecord hash(ChecksumAlgorithm algorithm, byte[] bytes) {
        ContentHasher hasher = new ContentHasher(Optional.of(algorithm));
        hasher.update(bytes, bytes.length);
        return hasher.finish().toBuilder().setSize(bytes.length).build();
    }

    @Test
    void crc64NvmeHasItsPublishedCheckValue() {
        assertEquals(
                "ae8b14860a799888",
                HexFormat.of()
                        .formatHex(Base64.getDecoder()
                                .decode(hash(ChecksumAlgorithm.CRC64NVME, "123456789".getBytes(UTF_8))
                                        .getChecksum())));
    }

    @Test
    void theCrcOfPartsIsThatOfTheWhole() {
        SplittableRandom random = new SplittableRandom(Seeds.ofRun());
        byte[] whole = new byte[10_000];
        random.nextBytes(whole);
        for (ChecksumAlgorithm crc :
                List.of(ChecksumAlgorithm.CRC32, ChecksumAlgorithm.CRC32C, ChecksumAlgorithm.CRC64NVME)) {
            for (int cut : new int[] {0, 1, random.nextInt(whole.length), whole.length}) {
                List<S3ObjectRecord> parts = List.of(
                        hash(crc, Arrays.copyOf(whole, cut)), hash(crc, Arrays.copyOfRange(whole, cut, whole.length)));
                assertEquals(hash(crc, whole).getChecksum(), crc.ofWhole(parts), crc + " cut at " + cut);
            }
        }
    }
}
