package io.dbfs.common.config;

/** An invalid configuration. The message is one line for the administrator; there is no stack trace. */
public final class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The message names the place, the key, the value, and what is expected. */
    public ConfigException(String message) {
        super(message, null, false, false);
    }
}
