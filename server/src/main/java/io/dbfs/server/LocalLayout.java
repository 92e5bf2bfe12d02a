package io.dbfs.server;

import io.dbfs.cluster.node.NodeServer;
import io.dbfs.common.DataDirectory;
import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.DurableFiles;
import io.dbfs.common.config.ServerAddress;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.common.security.SystemIdentity;
import io.dbfs.supernode.SupernodeServer;
import io.dbfs.support.host.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The servers of an all-in-one system and their addresses, which are chosen at the first start and never change, because
 * addresses identify Raft members.
 *
 * @param data contains {@code addresses} and a directory for each server
 * @param supernode the one supernode
 * @param nodes the storage nodes of cluster {@value #CLUSTER}
 */
record LocalLayout(Path data, ServerAddress supernode, List<ServerAddress> nodes) {
    static final String CLUSTER = "local";
    static final int NODES = 3;

    private static final String FILE = "addresses";

    LocalLayout {
        nodes = List.copyOf(nodes);
    }

    /**
     * The layout of a data directory; created if there is none.
     *
     * @throws DataDirectoryException if the file is damaged, or a port is in use by another process
     */
    static LocalLayout open(Path data, FreePorts ports) throws IOException {
        Path file = data.resolve(FILE);
        try {
            LocalLayout layout = parse(data, file, Files.readAllLines(file));
            layout.requireComplete();
            layout.requireFree(file);
            return layout;
        } catch (NoSuchFileException e) {
            LocalLayout layout = choose(data, ports);
            if (SupernodeServer.hasMetadata(layout.supernodeData()) || layout.hasNodeInService()) {
                throw layout.incomplete(file);
            }
            DurableFiles.createDirectories(data);
            DurableFiles.write(file, layout.format());
            return layout;
        }
    }

    /** The existing layout of a data directory; empty if there is none or it is unreadable. */
    static Optional<LocalLayout> read(Path data) {
        Path file = data.resolve(FILE);
        try {
            return Optional.of(parse(data, file, Files.readAllLines(file)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The certificates of the servers. */
    SecurityDirectory security() {
        return new SecurityDirectory(data.resolve("security"));
    }

    /** The supernode's data directory. */
    Path supernodeData() {
        return data.resolve("supernode");
    }

    /** A node's data directory; directory names count from 1. */
    Path nodeData(int index) {
        return data.resolve(nodeName(index));
    }

    static String nodeName(int index) {
        return "node-" + (index + 1);
    }

    private static LocalLayout choose(Path data, FreePorts ports) throws IOException {
        List<ServerAddress> servers = new ArrayList<>();
        for (int server = 0; server <= NODES; server++) {
            servers.add(new ServerAddress(ports.nextLoopback(), ports.nextLoopback()));
        }
        return new LocalLayout(data, servers.get(0), servers.subList(1, servers.size()));
    }

    private String format() {
        return "supernode " + supernode + "\n"
                + IntStream.range(0, nodes.size())
                        .mapToObj(index -> nodeName(index) + " " + nodes.get(index) + "\n")
                        .collect(Collectors.joining());
    }

    private static LocalLayout parse(Path data, Path file, List<String> lines) throws DataDirectoryException {
        List<ServerAddress> servers = new ArrayList<>();
        for (String line : lines) {
            String expectedName = servers.isEmpty() ? "supernode" : nodeName(servers.size() - 1);
            String[] words = line.split(" ", -1);
            if (words.length != 2 || !words[0].equals(expectedName)) {
                throw damaged(file, line);
            }
            servers.add(ServerAddress.parse(words[1]).orElseThrow(() -> damaged(file, line)));
        }
        if (servers.size() != NODES + 1) {
            throw damaged(file, servers.size() + " lines");
        }
        return new LocalLayout(data, servers.get(0), servers.subList(1, servers.size()));
    }

    private static DataDirectoryException damaged(Path file, String what) {
        return new DataDirectoryException(file + ": damaged: " + what
                + " (expected: one line SERVER HOST:PORT/RAFTPORT for each of " + (NODES + 1) + " servers)");
    }

    /** Starting without the supernode's metadata, or without a majority of the nodes, would create half of a new system. */
    private void requireComplete() throws IOException {
        List<Path> directories = new ArrayList<>(List.of(supernodeData()));
        directories.addAll(nodeDirectories());
        boolean hasId = !SystemIdentity.storedIn(directories).isEmpty();
        if (hasNodeInService() && !SupernodeServer.hasMetadata(supernodeData())) {
            throw incomplete(supernodeData());
        }
        List<Path> missing = nodeDirectories().stream()
                .filter(node -> Files.notExists(node.resolve(DataDirectory.LOCK_FILE)))
                .toList();
        if ((hasId || hasNodeInService()) && missing.size() > NODES / 2) {
            throw incomplete(missing.get(0));
        }
    }

    private List<Path> nodeDirectories() {
        return IntStream.range(0, nodes.size()).mapToObj(this::nodeData).toList();
    }

    private boolean hasNodeInService() {
        return nodeDirectories().stream().anyMatch(NodeServer::wasInService);
    }

    private DataDirectoryException incomplete(Path missing) {
        return new DataDirectoryException(
                missing + " is missing or empty, but the rest of the system exists; put it back, or move " + data
                        + " away to create a new system");
    }

    private void requireFree(Path file) throws DataDirectoryException {
        List<ServerAddress> servers = new ArrayList<>(List.of(supernode));
        servers.addAll(nodes);
        for (ServerAddress server : servers) {
            for (String address : List.of(server.api(), server.raft())) {
                int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
                if (!FreePorts.isFree(port)) {
                    throw new DataDirectoryException("port " + port + " of this system (see " + file
                            + ") is in use by another process; find it with: ss -ltnp 'sport = :" + port + "'");
                }
            }
        }
    }
}
