package io.dbfs.services.file;

import com.google.protobuf.ByteString;
import io.dbfs.services.path.FilePath;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The target path and the attributes of an upload.
 *
 * @param replaces whether an existing file is replaced; otherwise it is refused
 * @param makesDirectories whether missing directories are made
 * @param mode permission bits
 * @param mtimeNanos absent: when the upload completes
 * @param sizeBytes absent: any
 * @param sha256 empty: not checked
 * @param keepsAttributes whether a replaced file must be writable, and keeps its permissions even if there is a mode
 * @param preserved the mode and owner of the source
 */
public record Destination(
        FilePath path,
        boolean replaces,
        boolean makesDirectories,
        OptionalInt mode,
        OptionalLong mtimeNanos,
        OptionalLong sizeBytes,
        Optional<ByteString> sha256,
        boolean keepsAttributes,
        Optional<CopiedAttributes> preserved) {}
