package io.dbfs.machine;

import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Merges changed keys into a scan of the state that they change. Used once. */
public final class OverlayScan implements StateReader.Visitor {
    private final Iterator<Map.Entry<byte[], Optional<byte[]>>> changes;
    private final StateReader.Visitor visitor;
    private Map.@Nullable Entry<byte[], Optional<byte[]>> next;
    private boolean wantsMore = true;

    /** @param changes in key order; an empty value is a deletion */
    public OverlayScan(Iterator<Map.Entry<byte[], Optional<byte[]>>> changes, StateReader.Visitor visitor) {
        this.changes = changes;
        this.visitor = visitor;
        advance();
    }

    /** Receives the next pair of the underlying state. */
    @Override
    public boolean visit(byte[] key, byte[] value) {
        while (wantsMore && next != null) {
            int order = Arrays.compareUnsigned(next.getKey(), key);
            if (order > 0) {
                break;
            }
            visitChange();
            if (order == 0) {
                return wantsMore;
            }
        }
        wantsMore = wantsMore && visitor.visit(key, value);
        return wantsMore;
    }

    /** Visits the changes that follow the last key of the underlying state. */
    public void finish() {
        while (wantsMore && next != null) {
            visitChange();
        }
    }

    private void visitChange() {
        Map.Entry<byte[], Optional<byte[]>> entry = Objects.requireNonNull(next);
        advance();
        if (entry.getValue().isPresent()) {
            wantsMore = visitor.visit(entry.getKey(), entry.getValue().get());
        }
    }

    private void advance() {
        next = changes.hasNext() ? changes.next() : null;
    }
}
