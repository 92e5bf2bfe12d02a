package io.dbfs.common;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The disks of a cluster. A stripe needs a disk for each shard, and must survive the loss of any host, or of any zone if there are several. */
public record DiskTopology(List<Disk> disks) {
    /** The location of a disk. */
    public record Disk(String zone, String host) {}

    public boolean hasZones() {
        return disks.stream().map(Disk::zone).distinct().count() > 1;
    }

    public boolean fits(ErasureShape shape) {
        return place(shape).size() == shape.shards();
    }

    /** Returns the widest shape that fits for each number of parity shards. Shapes with fewer data shards fit as well. */
    public List<ErasureShape> widestShapes() {
        return IntStream.rangeClosed(1, ErasureShape.PARITY_MAX)
                .boxed()
                .flatMap(parity -> IntStream.iterate(ErasureShape.DATA_MAX, data -> data >= 2, data -> data - 1)
                        .mapToObj(data -> new ErasureShape(data, parity))
                        .filter(this::fits)
                        .findFirst()
                        .stream())
                .toList();
    }

    /** Returns how many arbitrary hosts a stripe survives if it is spread evenly. */
    public int toleratedHosts(ErasureShape shape) {
        return fatalFailures(place(shape), shape.data()) - 1;
    }

    private List<Disk> place(ErasureShape shape) {
        Function<Disk, String> domain = hasZones() ? Disk::zone : Disk::host;
        List<Disk> open = new ArrayList<>(disks);
        List<Disk> used = new ArrayList<>();
        Map<String, Integer> perDomain = new HashMap<>();
        while (!open.isEmpty() && used.size() < shape.shards()) {
            Disk next = Collections.min(open, Comparator.comparingInt(disk -> Collections.frequency(used, disk)));
            open.remove(next);
            used.add(next);
            if (perDomain.merge(domain.apply(next), 1, Integer::sum) == shape.parity()) {
                open.removeIf(disk -> domain.apply(disk).equals(domain.apply(next)));
            }
        }
        return used;
    }

    /**
     * Returns the lowest number of places whose failure leaves fewer than {@code needed} pieces.
     *
     * @param places the disk, host or zone of each piece
     */
    public static int fatalFailures(Collection<?> places, int needed) {
        int[] counts = places.stream()
                .distinct()
                .mapToInt(place -> Collections.frequency(places, place))
                .sorted()
                .toArray();
        int failures = 0;
        int left = places.size();
        while (left >= needed) {
            failures++;
            left -= counts[counts.length - failures];
        }
        return failures;
    }
}
