package io.dbfs.server;

import com.google.common.base.Suppliers;
import io.dbfs.cluster.node.NodeDescription;
import io.dbfs.common.config.ConfigException;
import io.dbfs.host.ServerUnit;
import io.dbfs.proto.EnabledNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the other nodes that systemd should run on this host, so that the supernode notices one that has never started.
 *
 * @param enabledUnits the directory with a link for each enabled unit
 * @param file the configuration file of this node
 */
record NeighborNodes(Path enabledUnits, Path file, NodeDescription self) {
    private static final Logger LOG = LoggerFactory.getLogger(NeighborNodes.class);
    private static final Path ENABLED_UNITS = Path.of("/etc/systemd/system/multi-user.target.wants");
    private static final Pattern UNIT = Pattern.compile("dbfs-node@(.+)\\.service");
    private static final long REFRESH_SECONDS = 15;

    /** Each node reports only those that follow it in a ring, so that the status grows linearly with the number of disks. */
    private static final int REPORTED_MAX = 4;

    /** Returns a cached view. It is empty for a file that no unit reads. */
    static Supplier<List<EnabledNode>> of(Path file, NodeDescription self) {
        return ServerUnit.CONFIGURATION.equals(file.getParent())
                ? Suppliers.memoizeWithExpiration(
                        new NeighborNodes(ENABLED_UNITS, file, self)::find, REFRESH_SECONDS, TimeUnit.SECONDS)
                : List::of;
    }

    List<EnabledNode> find() {
        NavigableMap<Path, String> units = new TreeMap<>();
        try (Stream<Path> links = Files.list(enabledUnits)) {
            links.map(link -> UNIT.matcher(link.getFileName().toString()))
                    .filter(Matcher::matches)
                    .forEach(unit -> units.put(file.resolveSibling(unit.group(1) + ".yaml"), unit.group()));
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("the enabled units are not known, as on a host without systemd: {}", e.toString());
        }
        return Stream.concat(
                        units.tailMap(file, false).entrySet().stream(), units.headMap(file, false).entrySet().stream())
                .flatMap(unit -> describe(unit.getKey(), unit.getValue()).stream())
                .limit(REPORTED_MAX)
                .toList();
    }

    /** Returns nothing for a node that may belong to another system. */
    private Optional<EnabledNode> describe(Path other, String unit) {
        try {
            return Optional.of(NodeSettings.read(other).self())
                    .filter(node -> !Collections.disjoint(node.supernodes(), self.supernodes()))
                    .map(node -> EnabledNode.newBuilder()
                            .setName(node.name())
                            .setAddress(node.address().api())
                            .setUnit(unit)
                            .build());
        } catch (ConfigException e) {
            LOG.debug("the node of {} is not known: {}", unit, e.getMessage());
            return Optional.empty();
        }
    }
}
