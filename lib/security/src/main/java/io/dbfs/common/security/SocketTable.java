package io.dbfs.common.security;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;
import java.util.StringTokenizer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Finds the owner of a TCP socket in the kernel's tables, {@code /proc/net/tcp6} and {@code /proc/net/tcp}. Thread-safe. */
final class SocketTable {
    private static final int ESTABLISHED = 0x01;
    private static final int LISTEN = 0x0A;

    /** The kernel returns a table in pages, and can skip a row if other sockets close between two of them. */
    private static final int ATTEMPTS = 3;

    private static final int WORD_DIGITS = 2 * Integer.BYTES;

    private final List<TableFile> tables;

    /** @param hasInode false if no process has the socket open; its uid is then meaningless, and often 0 */
    private record Row(InetSocketAddress local, InetSocketAddress remote, int state, int uid, boolean hasInode) {
        boolean connects(InetSocketAddress from, InetSocketAddress to) {
            return state == ESTABLISHED && hasEnds(from, to);
        }

        boolean hasEnds(InetSocketAddress from, InetSocketAddress to) {
            return local.equals(from) && remote.equals(to);
        }

        boolean listensAt(InetSocketAddress address) {
            return state == LISTEN
                    && (local.equals(address) || local.getAddress().isAnyLocalAddress());
        }
    }

    /** Concurrent lookups share one read, so that a burst of connections does not read the table once for each. */
    private static final class TableFile {
        private final Path path;
        private final AtomicLong readsStarted = new AtomicLong();
        private long lastRead;
        private String text = "";

        TableFile(Path path) {
            this.path = path;
        }

        /** Returns the result of a read that started after this call did. */
        String current() throws IOException {
            long earlier = readsStarted.get();
            synchronized (this) {
                if (lastRead <= earlier) {
                    long number = readsStarted.incrementAndGet();
                    // A kernel without IPv6 has no table for it.
                    text = Files.exists(path) ? Files.readString(path, StandardCharsets.US_ASCII) : "";
                    lastRead = number;
                }
                return text;
            }
        }
    }

    /** @param directory {@code /proc/net} */
    SocketTable(Path directory) {
        // Java uses IPv6 sockets for IPv4 too, so most peers are in the first table.
        tables = List.of(new TableFile(directory.resolve("tcp6")), new TableFile(directory.resolve("tcp")));
    }

    /** Returns the owner of the open, established socket that connects {@code client} to {@code server}. */
    OptionalInt clientOwner(InetSocketAddress client, InetSocketAddress server) throws IOException {
        return soleOwner(rowsAround(client, server).stream().filter(row -> row.connects(client, server)));
    }

    /**
     * Returns the owner of the server's end of an established connection. A connection that has not been accepted yet
     * belongs to the owner of the listening socket.
     */
    OptionalInt serverOwner(InetSocketAddress client, InetSocketAddress server) throws IOException {
        List<Row> rows = rowsAround(server, client);
        OptionalInt accepted = soleOwner(rows.stream().filter(row -> row.connects(server, client)));
        return accepted.isPresent() ? accepted : soleOwner(rows.stream().filter(row -> row.listensAt(server)));
    }

    private static OptionalInt soleOwner(Stream<Row> rows) {
        int[] owners = rows.filter(Row::hasInode).mapToInt(Row::uid).distinct().toArray();
        return owners.length == 1 ? OptionalInt.of(owners[0]) : OptionalInt.empty();
    }

    /** Returns all sockets with the local port of an established socket, or none if there is no such socket. */
    private List<Row> rowsAround(InetSocketAddress local, InetSocketAddress remote) throws IOException {
        boolean isClosed = false;
        for (int attempt = 0; attempt < ATTEMPTS && !isClosed; attempt++) {
            for (TableFile table : tables) {
                List<Row> rows = read(table, local.getPort());
                if (rows.stream().anyMatch(row -> row.connects(local, remote))) {
                    return rows;
                }
                isClosed |= rows.stream().anyMatch(row -> row.hasEnds(local, remote));
            }
        }
        return List.of();
    }

    private static List<Row> read(TableFile table, int localPort) throws IOException {
        String port = ":" + HexFormat.of().withUpperCase().toHexDigits((short) localPort) + " ";
        String text = table.current();
        List<Row> rows = new ArrayList<>();
        for (int found = text.indexOf(port); found >= 0; ) {
            int end = text.indexOf('\n', found);
            rows.add(parse(text.substring(text.lastIndexOf('\n', found) + 1, end)));
            found = text.indexOf(port, end);
        }
        rows.removeIf(row -> row.local().getPort() != localPort);
        return rows;
    }

    /** The columns are: slot, local address, remote address, state, queues, timer, retransmits, uid, timeout, inode. */
    private static Row parse(String line) throws UnknownHostException {
        List<String> columns = new ArrayList<>();
        for (StringTokenizer words = new StringTokenizer(line); words.hasMoreTokens(); ) {
            columns.add(words.nextToken());
        }
        return new Row(
                address(columns.get(1)),
                address(columns.get(2)),
                HexFormat.fromHexDigits(columns.get(3)),
                Integer.parseUnsignedInt(columns.get(7)),
                !columns.get(9).equals("0"));
    }

    /** The kernel prints an address as 32-bit words in host byte order. An IPv4-mapped address becomes an IPv4 address. */
    private static InetSocketAddress address(String text) throws UnknownHostException {
        int colon = text.indexOf(':');
        ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
        for (int start = 0; start < colon; start += WORD_DIGITS) {
            bytes.putInt(HexFormat.fromHexDigits(text, start, start + WORD_DIGITS));
        }
        return new InetSocketAddress(
                InetAddress.getByAddress(bytes.array()), HexFormat.fromHexDigits(text, colon + 1, text.length()));
    }
}
