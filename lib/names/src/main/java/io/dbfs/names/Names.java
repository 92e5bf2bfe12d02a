package io.dbfs.names;

import com.google.protobuf.ByteString;
import io.dbfs.common.FsException;
import io.dbfs.common.Name;

/** Validates names from requests. */
final class Names {
    private Names() {}

    /**
     * Returns the name if an entry may have it.
     *
     * @throws FsException as {@link Name#of(byte[])}
     */
    static ByteString checked(ByteString name) {
        Name.of(name.toByteArray());
        return name;
    }
}
