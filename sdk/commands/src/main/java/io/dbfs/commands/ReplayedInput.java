package io.dbfs.commands;

import io.dbfs.services.client.UploadSource;
import java.io.IOException;
import java.io.InputStream;

/**
 * Wraps input that can be read only once, such as a pipe. It keeps the most recent bytes, so that an upload can resume
 * after a gateway restarts. Used by one thread.
 */
final class ReplayedInput implements UploadSource {
    private final InputStream input;
    private final byte[] kept;
    private long end;

    /** @param keptBytes how many of the last bytes can be read again */
    ReplayedInput(InputStream input, int keptBytes) {
        this.input = input;
        this.kept = new byte[keptBytes];
    }

    @Override
    public InputStream open(long offset) throws IOException {
        if (offset > end || end - offset > kept.length) {
            throw new IOException("cannot resume the upload: the input cannot be read again from byte " + offset);
        }
        return new Stream(offset);
    }

    private int read(long position, byte[] target, int offset, int length) throws IOException {
        if (position == end) {
            int room = (int) (end % kept.length);
            int read = input.read(kept, room, Math.min(length, kept.length - room));
            if (read <= 0) {
                return read;
            }
            end += read;
        }
        int start = (int) (position % kept.length);
        int count = (int) Math.min(Math.min(length, kept.length - start), end - position);
        System.arraycopy(kept, start, target, offset, count);
        return count;
    }

    private final class Stream extends InputStream {
        private long position;

        Stream(long position) {
            this.position = position;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            int count = length == 0 ? 0 : ReplayedInput.this.read(position, target, offset, length);
            position += Math.max(0, count);
            return count;
        }
    }
}
