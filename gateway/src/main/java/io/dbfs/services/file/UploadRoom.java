package io.dbfs.services.file;

import com.google.common.base.Suppliers;
import io.dbfs.common.Attributes;
import io.dbfs.common.fs.QuotaAccess;
import java.util.function.Supplier;

/** Checks one upload against quotas. It needs no request while there are none. Used by one thread at a time. */
final class UploadRoom {
    private final QuotaAccess quotas;
    private final Destination destination;
    private final Supplier<DestinationRoom> room;

    /** @param room is called at most once */
    UploadRoom(QuotaAccess quotas, Destination destination, Supplier<DestinationRoom> room) {
        this.quotas = quotas;
        this.destination = destination;
        this.room = Suppliers.memoize(room::get);
    }

    /** Fails with EDQUOT if the announced size does not fit into the destination, or the rest of it into the quotas of the owners. */
    void requireAnnounced(FileAccess file) {
        if (quotas.exist() && destination.sizeBytes().isPresent()) {
            long bytes = destination.sizeBytes().getAsLong();
            requireSize(bytes);
            Attributes received = file.attributes();
            quotas.requireOwnerRoom(received.uid(), received.gid(), Math.max(0, bytes - received.sizeBytes()));
        }
    }

    /** Fails with EDQUOT if a file of this size does not fit into the destination. */
    void requireSize(long bytes) {
        if (quotas.exist()) {
            room.get().require(bytes);
        }
    }
}
