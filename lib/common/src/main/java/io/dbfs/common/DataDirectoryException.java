package io.dbfs.common;

import java.io.IOException;

/** A data directory cannot be opened as requested. The message is one line that names the reason. */
public final class DataDirectoryException extends IOException {
    private static final long serialVersionUID = 1L;

    public DataDirectoryException(String message) {
        super(message);
    }
}
