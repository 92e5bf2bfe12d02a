package io.dbfs.console;

/**
 * What somebody who has logged in may see and do: the servers check each call by this person's own certificate or token. Thread-safe.
 * Methods may block for a few seconds, and throw {@link ConsoleRefusal}.
 */
public interface ConsoleAccount extends AutoCloseable {
    /** As the audit log names the person. */
    String name();

    /** Whether more than files can be seen. */
    boolean administers();

    /** Whether every action and upload is refused. */
    default boolean isReadOnly() {
        return false;
    }

    /** Whether the certificate or token has been withdrawn. False if no server can tell; never throws. */
    boolean isRevoked();

    /** A page's data, as JSON. */
    String read(PageQuery query);

    /** Does what the command does, under the same conditions; returns a JSON object. */
    String execute(PageAction pageAction);

    /**
     * Reads a part of a file.
     *
     * @param path percent-encoded, as in all pages about files
     */
    FilePart readFile(String path, long offset, int length);

    /**
     * Adds a part to an upload that an order has begun.
     *
     * @param last the file appears under its name
     */
    void writeFile(String transfer, long offset, byte[] bytes, boolean last);

    /** Gives the rights back. */
    @Override
    void close();
}
