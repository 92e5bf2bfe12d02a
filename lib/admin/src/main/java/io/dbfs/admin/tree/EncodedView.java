package io.dbfs.admin.tree;

import io.dbfs.common.config.Quantities;
import io.dbfs.proto.ClusterFigures;
import io.dbfs.proto.EncodedChunks;
import io.dbfs.proto.EncodedState;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The encoded chunks of a cluster that have one shape and are equally safe. The component names are JSON field names: they may be added,
 * but not changed or removed.
 *
 * @param toleratedDisks the further disk failures that they survive, or -1 if the disks in service are not enough to read them
 */
public record EncodedView(
        String shape, long chunks, long bytes, long storedBytes, int toleratedDisks, int toleratedHosts) {
    /** Returns the most vulnerable chunks first. */
    public static List<EncodedView> of(ClusterFigures figures) {
        return figures.getEncodedList().stream()
                .collect(Collectors.toMap(
                        group -> group.getState().toBuilder()
                                .clearTargetReplicas()
                                .build(),
                        EncodedView::ofGroup,
                        EncodedView::plus))
                .values()
                .stream()
                .sorted(Comparator.comparingInt(EncodedView::toleratedDisks)
                        .thenComparingInt(EncodedView::toleratedHosts)
                        .thenComparing(EncodedView::shape))
                .toList();
    }

    private static EncodedView ofGroup(EncodedChunks group) {
        EncodedState state = group.getState();
        return new EncodedView(
                state.getDataShards() + "+" + state.getParityShards(),
                group.getChunks(),
                group.getBytes(),
                group.getStoredBytes(),
                state.getFatalDisks() - 1,
                state.getFatalHosts() - 1);
    }

    private EncodedView plus(EncodedView other) {
        return new EncodedView(
                shape,
                chunks + other.chunks,
                bytes + other.bytes,
                storedBytes + other.storedBytes,
                toleratedDisks,
                toleratedHosts);
    }

    public String describe() {
        return "Encoded as " + shape + ": " + chunks + (chunks == 1 ? " chunk, " : " chunks, ")
                + Quantities.describeBytes(bytes) + " stored in " + Quantities.describeBytes(storedBytes) + "; "
                + survival(toleratedDisks, toleratedHosts);
    }

    /** Describes how many further failures encoded data survives. */
    public static String survival(int disks, int hosts) {
        if (disks < 0) {
            return "too few shards are intact and in service";
        }
        return disks == 0 ? "survives no further failure" : "survives the loss of " + failures(disks, hosts);
    }

    static String failures(int disks, int hosts) {
        return any(disks, "disk") + (hosts == 0 ? ", but may not survive that of a host" : " or " + any(hosts, "host"));
    }

    private static String any(int count, String noun) {
        return count == 1 ? "any one " + noun : "any " + count + " " + noun + "s";
    }
}
