package io.dbfs.fuse.kernel;

import io.dbfs.common.takeover.Intent;
import io.dbfs.common.takeover.KeptRecord;
import io.dbfs.common.takeover.KeptStore;
import io.dbfs.common.takeover.RecordKind;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A request that an earlier daemon has read but not answered. */
record InheritedRequest(RequestSlot slot, Intent intent) {

    /** Returns the requests for which the kernel still waits, in the order in which it sent them, and frees all other slots. */
    static List<InheritedRequest> claim(KeptStore store, Device device) {
        SortedMap<Long, InheritedRequest> waiting = new TreeMap<>();
        for (KeptRecord record : store.claim(RecordKind.REQUEST)) {
            RequestSlot slot = new RequestSlot(record);
            // A request that waits for a lock is in two slots for a moment.
            if (slot.length() > 0 && !waiting.containsKey(slot.unique()) && device.awaitsReply(slot.unique())) {
                waiting.put(slot.unique(), new InheritedRequest(slot, store.resume(slot.unique())));
            } else {
                slot.close();
            }
        }
        return List.copyOf(waiting.values());
    }
}
