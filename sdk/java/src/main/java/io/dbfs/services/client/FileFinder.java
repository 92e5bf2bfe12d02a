package io.dbfs.services.client;

import io.dbfs.files.FileInfo;
import io.dbfs.files.SearchReply;
import io.dbfs.files.SearchRequest;
import java.util.function.Predicate;

/** Fetches pages of search results until the consumer stops. Used by one thread. */
final class FileFinder {
    private final Gateways gateways;
    private final Predicate<FileInfo> consumer;

    FileFinder(Gateways gateways, Predicate<FileInfo> consumer) {
        this.gateways = gateways;
        this.consumer = consumer;
    }

    void run(SearchRequest request) {
        SearchRequest next = request;
        while (true) {
            SearchReply reply = ask(next);
            for (FileInfo file : reply.getFilesList()) {
                if (!consumer.test(file)) {
                    return;
                }
            }
            if (reply.getNext().isEmpty()) {
                return;
            }
            next = request.toBuilder().setCursor(reply.getNext()).clearFresh().build();
        }
    }

    private SearchReply ask(SearchRequest request) {
        // Without a deadline: the gateway has one, which is longer if the index has to catch up.
        return gateways.attempt(stub -> stub.search(request));
    }
}
