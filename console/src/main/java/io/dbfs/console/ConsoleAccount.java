package io.dbfs.console;

/**
 * The queries and actions of a logged-in user. The servers check each call against this user's own certificate or
 * token. Thread-safe. Methods may block for a few seconds, and throw {@link ConsoleRefusal}.
 */
public interface ConsoleAccount extends AutoCloseable {
    /** Returns the user's name in the audit log. */
    String name();

    /** Returns whether the user may see the administration pages as well as files. */
    boolean administers();

    /** Whether every action and upload is refused. */
    default boolean isReadOnly() {
        return false;
    }

    /**
     * Returns whether the certificate or token has been revoked, or false if no server can confirm that. Never throws.
     */
    boolean isRevoked();

    /** A page's data, as JSON. */
    String read(PageQuery query);

    /** Executes an action with the same checks as the equivalent command, and returns a JSON object. */
    String execute(PageAction pageAction);

    /**
     * Reads a part of a file.
     *
     * @param path percent-encoded, as in all pages about files
     */
    FilePart readFile(String path, long offset, int length);

    /**
     * Adds a part to an upload that an action has started.
     *
     * @param last whether this part completes the file, which then appears under its name
     */
    void writeFile(String transfer, long offset, byte[] bytes, boolean last);

    /** Releases the account's credentials. */
    @Override
    void close();
}
