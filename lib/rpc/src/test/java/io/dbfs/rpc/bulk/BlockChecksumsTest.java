package io.dbfs.rpc.bulk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class BlockChecksumsTest {
    @Test
    void theChecksumsOfPagesAddUpToThoseOfTheirBlocks() {
        int page = BlockChecksums.PAGE_BYTES;
        int block = BlockChecksums.BLOCK_BYTES;
        for (int length :
                new int[] {0, 1, page - 1, page, page + 1, block - 1, block, block + 1, 3 * block + 2 * page + 7}) {
            byte[] bytes = new byte[block + length];
            new SplittableRandom(length).nextBytes(bytes);
            int[] pages = BlockChecksums.of(ByteBuffer.wrap(bytes), page);
            ByteBuffer afterTheFirstBlock = ByteBuffer.wrap(bytes, block, length);
            assertArrayEquals(
                    BlockChecksums.of(afterTheFirstBlock),
                    BlockChecksums.ofPages(pages, block / page, length),
                    length + " bytes");
        }
    }
}
