package io.dbfs.services;

import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.files.ListPart;
import io.dbfs.services.file.FileEntry;
import io.dbfs.services.file.FilePages;
import io.dbfs.services.file.Messages;
import java.util.List;
import java.util.Optional;

/** The messages of a listing. */
final class ListingSource implements ReplyStream.Source<ListPart> {
    private final FilePages listing;
    private final boolean singlePart;
    private final HeapBudget.Reservation memory;
    private boolean begun;

    ListingSource(FilePages listing, boolean singlePart, HeapBudget.Reservation memory) {
        this.listing = listing;
        this.singlePart = singlePart;
        this.memory = memory;
    }

    @Override
    public Optional<ListPart> next() {
        List<FileEntry> page = singlePart && begun ? List.of() : listing.next();
        begun = true;
        return page.isEmpty()
                ? Optional.empty()
                : Optional.of(ListPart.newBuilder()
                        .addAllEntries(page.stream().map(Messages::of).toList())
                        .setEndCursor(listing.endCursor())
                        .setMore(singlePart && !listing.isComplete())
                        .build());
    }

    @Override
    public void close() {
        memory.close();
        listing.close();
    }
}
