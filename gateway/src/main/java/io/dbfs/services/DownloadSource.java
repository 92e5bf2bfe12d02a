package io.dbfs.services;

import com.google.protobuf.ByteString;
import io.dbfs.files.DownloadMessage;
import io.dbfs.files.DownloadRequest;
import io.dbfs.files.FileInfo;
import io.dbfs.services.file.Download;
import io.dbfs.services.file.Messages;
import java.util.Optional;

/** The messages of a download: the file's description with its first bytes, then bytes. */
final class DownloadSource implements ReplyStream.Source<DownloadMessage> {
    private final Download file;
    private final int messageBytes;
    private long offset;
    private long left;
    private boolean begun;

    DownloadSource(Download file, DownloadRequest request, int messageBytes) {
        this.file = file;
        this.messageBytes = messageBytes;
        this.offset = request.getOffset();
        this.left = request.hasLength() ? request.getLength() : Long.MAX_VALUE;
    }

    @Override
    public Optional<DownloadMessage> next() {
        if (begun && left == 0) {
            return Optional.empty();
        }
        DownloadMessage.Builder message = DownloadMessage.newBuilder();
        if (!begun) {
            FileInfo info = Messages.of(file.entry());
            left = Math.min(left, Math.max(0, info.getSize() - offset));
            message.setInfo(info);
            begun = true;
        }
        int wanted = (int) Math.min(messageBytes, left);
        message.setData(wanted == 0 ? ByteString.EMPTY : file.read(offset, wanted));
        int read = message.getData().size();
        offset += read;
        // Another program may have truncated the file.
        left = read < wanted ? 0 : left - read;
        return Optional.of(message.build());
    }

    @Override
    public void close() {
        file.close();
    }
}
