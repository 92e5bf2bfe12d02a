package io.dbfs.server.encryption;

import com.google.protobuf.ByteString;
import io.dbfs.proto.ReportDirectoryReply;
import io.dbfs.proto.ReportDirectoryRequest;
import java.io.IOException;
import java.util.List;

/** Stores and supplies the wrapping key of a data directory. */
public interface KeyCustody {
    /**
     * Returns the wrapping keys, the current one first.
     *
     * @throws DataDirectoryException if there is no key
     * @throws KeyUnreachableException if it may be available later
     */
    List<byte[]> keys() throws IOException;

    /** Returns the same as {@link #keys}, but first creates a key if there is none. */
    List<byte[]> ensureKeys() throws IOException;

    /** Returns whether a directory is known to have used this key. */
    default boolean hasServed() throws IOException {
        return false;
    }

    /** Says where the key comes from and what helps if it is wrong, to complete "cannot be unlocked with". */
    String describeWrongKey();

    /** Prepares a directory that has just been unlocked or created, with the key that it was given. */
    void adopt(Vault vault, byte[] wrappingKey, ByteString recoveryKey) throws IOException;

    /** Adds the state of the keys to a report. */
    void describe(Vault vault, ReportDirectoryRequest.Builder report) throws IOException;

    /** Changes the keys as the supernode asks. */
    void follow(Vault vault, ReportDirectoryReply reply) throws IOException;
}
