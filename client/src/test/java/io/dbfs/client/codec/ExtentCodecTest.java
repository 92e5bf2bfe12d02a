package io.dbfs.client.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.dbfs.client.model.Extent;
import io.dbfs.client.model.ExtentSource;
import io.dbfs.client.model.FileExtents;
import io.dbfs.proto.FileAttributes;
import io.dbfs.proto.OpenReply;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class ExtentCodecTest {
    @Test
    void inlineBytesBeginAtPositionZeroWhereverTheyLieInTheMessage() {
        ByteString inline = ByteString.copyFromUtf8("a message with bytes").substring(15);
        FileExtents file = ExtentCodec.extents(OpenReply.newBuilder()
                .setAttributes(FileAttributes.newBuilder().setInode(7))
                .addExtents(io.dbfs.proto.Extent.newBuilder()
                        .setOffset(4096)
                        .setLength(inline.size())
                        .setInline(inline))
                .build());
        Extent extent = file.extents().get(0);
        ExtentSource.Inline source = (ExtentSource.Inline) extent.source();
        byte[] read = new byte[(int) extent.length()];
        ByteBuffer.wrap(read).put(0, source.bytes(), source.from(), read.length);
        assertEquals("bytes", new String(read, StandardCharsets.UTF_8));
        assertEquals(inline, ExtentCodec.toProto(extent).getInline());
    }
}
