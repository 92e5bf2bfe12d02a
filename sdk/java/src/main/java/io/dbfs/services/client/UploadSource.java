package io.dbfs.services.client;

import java.io.IOException;
import java.io.InputStream;

/** Supplies the bytes of an upload. */
@FunctionalInterface
public interface UploadSource {
    /**
     * Opens the source at an offset. Called again, with the offset that the servers have, when a gateway was lost.
     *
     * @throws IOException if it cannot be read, or not again
     */
    InputStream open(long offset) throws IOException;
}
