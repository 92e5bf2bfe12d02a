package io.dbfs.names.lease;

import io.dbfs.proto.FetchEntriesRequest;

/** A request for entries under a partial lease; see {@link LeaseHolder#missingEntry}. */
public final class EntryFetch {
    final PartialDirectories.Grant grant;
    private final FetchEntriesRequest request;

    EntryFetch(PartialDirectories.Grant grant, FetchEntriesRequest request) {
        this.grant = grant;
        this.request = request;
    }

    public FetchEntriesRequest request() {
        return request;
    }
}
