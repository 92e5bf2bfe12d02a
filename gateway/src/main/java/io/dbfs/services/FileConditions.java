package io.dbfs.services;

import com.google.protobuf.ByteString;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.common.Name;
import io.dbfs.files.FileType;
import io.dbfs.files.SearchOrder;
import io.dbfs.files.SearchRequest;
import io.dbfs.files.SearchedTag;
import io.dbfs.proto.FindQuery;
import io.dbfs.proto.FoundOrder;
import io.dbfs.proto.InodeType;
import io.dbfs.proto.TagCondition;
import java.util.List;

/** Validates search conditions and translates them into an index query. */
final class FileConditions {
    private static final int GLOB_BYTES_MAX = 1024;
    private static final int TAGS_MAX = 16;
    private static final int TYPES_MAX = 16;
    /** The maximum length of an xattr name without the prefix "user.tag.". */
    private static final int TAG_KEY_BYTES_MAX = 255 - 9;
    /** The maximum length of an xattr value. */
    private static final int TAG_VALUE_BYTES_MAX = 64 << 10;

    private FileConditions() {}

    /**
     * Translates all conditions except the directory.
     *
     * @throws FsException EINVAL if a condition is invalid
     */
    static FindQuery of(SearchRequest request) {
        requireRanges(request);
        if (request.getTagsCount() > TAGS_MAX) {
            throw invalid("tags: " + request.getTagsCount() + " (expected: <= " + TAGS_MAX + ")");
        }
        if (request.getTypesCount() > TYPES_MAX) {
            throw invalid("types: " + request.getTypesCount() + " (expected: <= " + TYPES_MAX + ")");
        }
        FindQuery.Builder query = FindQuery.newBuilder()
                .setText(ofName("text", request.getText(), Name.MAX_BYTES))
                .setGlob(ofName("name", request.getName(), GLOB_BYTES_MAX))
                .setIgnoreCase(request.getIgnoreCase());
        request.getTypesList().stream().distinct().forEach(type -> query.addAllTypes(types(type)));
        request.getTagsList().forEach(tag -> query.addTags(tag(tag)));
        if (request.hasOwner()) {
            query.setUid(request.getOwner());
        }
        if (request.hasGroup()) {
            query.setGid(request.getGroup());
        }
        if (request.hasMinSize()) {
            query.setMinSize(request.getMinSize());
        }
        if (request.hasMaxSize()) {
            query.setMaxSize(request.getMaxSize());
        }
        if (request.hasModifiedFromNanos()) {
            query.setModifiedFromNanos(request.getModifiedFromNanos());
        }
        if (request.hasModifiedToNanos()) {
            query.setModifiedToNanos(request.getModifiedToNanos());
        }
        return query.build();
    }

    private static void requireRanges(SearchRequest request) {
        if (request.hasMinSize()
                && request.hasMaxSize()
                && Long.compareUnsigned(request.getMinSize(), request.getMaxSize()) > 0) {
            throw invalid("min_size: " + Long.toUnsignedString(request.getMinSize())
                    + " (expected: <= max_size, which is " + Long.toUnsignedString(request.getMaxSize()) + ")");
        }
        if (request.hasModifiedFromNanos()
                && request.hasModifiedToNanos()
                && request.getModifiedFromNanos() > request.getModifiedToNanos()) {
            throw invalid("modified_from_nanos: " + request.getModifiedFromNanos()
                    + " (expected: <= modified_to_nanos, which is " + request.getModifiedToNanos() + ")");
        }
    }

    private static ByteString ofName(String field, ByteString text, int bytesMax) {
        if (text.size() > bytesMax) {
            throw invalid(field + " of " + text.size() + " bytes (expected: <= " + bytesMax + ")");
        }
        for (byte letter : text) {
            if (letter == '/' || letter == 0) {
                throw invalid(field + ": '" + text.toStringUtf8() + "' (expected: a name without / or NUL)");
            }
        }
        return text;
    }

    private static List<InodeType> types(FileType type) {
        return switch (type) {
            case REGULAR -> List.of(InodeType.REGULAR);
            case DIRECTORY -> List.of(InodeType.DIRECTORY);
            case SYMLINK -> List.of(InodeType.SYMLINK);
            case OTHER -> List.of(InodeType.FIFO, InodeType.SOCKET, InodeType.CHARACTER_DEVICE, InodeType.BLOCK_DEVICE);
            case FILE_TYPE_UNSPECIFIED, UNRECOGNIZED ->
                throw invalid("types: " + type + " (expected: REGULAR, DIRECTORY, SYMLINK or OTHER)");
        };
    }

    private static TagCondition tag(SearchedTag tag) {
        ByteString key = tag.getKeyBytes();
        if (key.isEmpty() || key.size() > TAG_KEY_BYTES_MAX) {
            throw invalid("tag with a key of " + key.size() + " bytes (expected: 1 to " + TAG_KEY_BYTES_MAX + ")");
        }
        if (tag.getValue().size() > TAG_VALUE_BYTES_MAX) {
            throw invalid("tag with a value of " + tag.getValue().size() + " bytes (expected: <= " + TAG_VALUE_BYTES_MAX
                    + ")");
        }
        TagCondition.Builder condition = TagCondition.newBuilder().setKey(key);
        return (tag.hasValue() ? condition.setValue(tag.getValue()) : condition).build();
    }

    /** @throws FsException EINVAL if it is unknown */
    static FoundOrder order(SearchOrder order) {
        return switch (order) {
            case BY_NAME -> FoundOrder.BY_NAME;
            case BY_SIZE -> FoundOrder.BY_SIZE;
            case BY_MTIME -> FoundOrder.BY_MTIME;
            case UNRECOGNIZED -> throw invalid("order: unknown (expected: BY_NAME, BY_SIZE or BY_MTIME)");
        };
    }

    static FsException invalid(String message) {
        return new FsException(Errno.EINVAL, message);
    }
}
