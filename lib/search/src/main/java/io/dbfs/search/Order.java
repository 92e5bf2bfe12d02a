package io.dbfs.search;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.proto.FindRequest;
import io.dbfs.proto.FoundOrder;
import io.dbfs.proto.FoundPosition;
import org.apache.lucene.document.LongField;
import org.apache.lucene.search.FieldDoc;
import org.apache.lucene.search.Sort;
import org.apache.lucene.search.SortField;
import org.apache.lucene.search.SortedNumericSelector;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/**
 * The order of search results, and positions in it. Results are sorted by the requested field and then by the identity
 * of the name. The order is total, so a page can start after any name, even a deleted one.
 */
final class Order {
    private final FindRequest request;

    Order(FindRequest request) {
        this.request = request;
    }

    Sort sort() {
        return new Sort(
                first(),
                new SortField(Fields.ID, SortField.Type.LONG),
                new SortField(Fields.DIRECTORY, SortField.Type.LONG),
                new SortField(Fields.COOKIE, SortField.Type.LONG));
    }

    private SortField first() {
        boolean descending = request.getDescending();
        return switch (request.getOrder()) {
            case BY_NAME -> new SortField(Fields.NAME, SortField.Type.STRING_VAL, descending);
            case BY_SIZE -> LongField.newSortField(Fields.SIZE, descending, SortedNumericSelector.Type.MIN);
            case BY_MTIME -> LongField.newSortField(Fields.MTIME, descending, SortedNumericSelector.Type.MIN);
            case UNRECOGNIZED -> throw new FsException(Errno.EINVAL, "order unknown to this version");
        };
    }

    /** The position after a name that was found. */
    FoundPosition.Builder position(FieldDoc name) {
        FoundPosition.Builder position = FoundPosition.newBuilder()
                .setOrder(request.getOrder())
                .setDescending(request.getDescending())
                .setInode((long) name.fields[1])
                .setDirectory((long) name.fields[2])
                .setCookie((long) name.fields[3]);
        if (name.fields[0] instanceof BytesRef text) {
            position.setName(ByteString.copyFrom(text.bytes, text.offset, text.length));
        } else {
            position.setValue((long) name.fields[0]);
        }
        return position;
    }

    /**
     * Returns the position after which the request continues, or null for the first page.
     *
     * @param lastDocument the highest document number in the index
     * @throws FsException EINVAL if the position belongs to a different order
     */
    @Nullable
    FieldDoc after(int lastDocument) {
        if (request.getAfter().isEmpty()) {
            return null;
        }
        FoundPosition from = parse(request.getAfter());
        if (from.getOrder() != request.getOrder() || from.getDescending() != request.getDescending()) {
            throw new FsException(Errno.EINVAL, "the position belongs to a search with a different order");
        }
        Object first = request.getOrder() == FoundOrder.BY_NAME
                ? new BytesRef(from.getName().toByteArray())
                : (Object) from.getValue();
        return new FieldDoc(
                lastDocument, Float.NaN, new Object[] {first, from.getInode(), from.getDirectory(), from.getCookie()});
    }

    static FoundPosition parse(ByteString position) {
        try {
            return FoundPosition.parseFrom(position);
        } catch (InvalidProtocolBufferException e) {
            throw new FsException(Errno.EINVAL, "not a valid search position", e);
        }
    }
}
