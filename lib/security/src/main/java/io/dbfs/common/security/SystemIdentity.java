package io.dbfs.common.security;

import io.dbfs.common.DataDirectoryException;
import io.dbfs.common.DirectoryLabel;
import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The id of the system that a process belongs to. The process learns it once and never changes it. Clients send it with every
 * request, and servers refuse requests from other systems. Requests without an id are served: they come from commands, from
 * processes that are joining, or from earlier releases. Thread-safe.
 */
public final class SystemIdentity {
    private final @Nullable SystemIdentity parent;
    private final ForeignPeers foreignPeers;
    private List<Path> directories = List.of();
    private volatile String id = "";
    private volatile boolean isNew;

    /** Creates an identity that has no id yet. */
    public SystemIdentity() {
        this(null, new ForeignPeers(System::nanoTime));
    }

    private SystemIdentity(@Nullable SystemIdentity parent, ForeignPeers foreignPeers) {
        this.parent = parent;
        this.foreignPeers = foreignPeers;
    }

    /** Returns an identity for a client inside a server. It uses the server's id, but cannot assign one to the server. */
    public SystemIdentity forEmbeddedClient() {
        return new SystemIdentity(this, foreignPeers);
    }

    /**
     * Loads the id from a server's directories, and stores it in all of them as soon as it is known.
     *
     * @throws DataDirectoryException if the directories belong to different systems
     */
    public synchronized void storeIn(List<Path> labeled) throws IOException {
        String stored = storedIn(labeled);
        directories = List.copyOf(labeled);
        if (!stored.isEmpty()) {
            store(stored);
        }
    }

    /**
     * Returns the id in these directories, or an empty string if none of them has one.
     *
     * @throws DataDirectoryException if the directories belong to different systems
     */
    public static String storedIn(List<Path> directories) throws IOException {
        String found = "";
        Path foundIn = null;
        for (Path directory : directories) {
            String stored = DirectoryLabel.SYSTEM.read(directory);
            if (found.isEmpty()) {
                found = stored;
                foundIn = directory;
            } else if (conflict(found, stored)) {
                throw new DataDirectoryException(directory + " belongs to system " + stored + ", but " + foundIn
                        + " belongs to system " + found + ". Probably the wrong disk is mounted, or a directory was"
                        + " copied from another system; put the original directory back");
            }
        }
        return found;
    }

    /** Whether two ids are both known, and differ. */
    public static boolean conflict(String first, String second) {
        return !first.isEmpty() && !second.isEmpty() && !first.equals(second);
    }

    /** Returns the id, or an empty string while it is unknown. */
    public String id() {
        String inherited = parent == null ? "" : parent.id();
        return id.isEmpty() ? inherited : id;
    }

    /**
     * Marks a server that has never been part of a system. Until it has an id, it refuses clients that have one, because they
     * may be looking for an earlier server at the same address.
     */
    public void markNew() {
        isNew = true;
    }

    /** Whether the server was marked as new and has no id yet. */
    public boolean isNew() {
        return isNew && id.isEmpty();
    }

    /**
     * Takes the id from a server that has accepted this process. Does nothing if {@code offered} is empty.
     *
     * @throws FsException EXDEV if this process belongs to another system
     * @throws UncheckedIOException if the id cannot be stored
     */
    public synchronized void adopt(String offered) {
        if (conflict(id(), offered)) {
            throw new FsException(Errno.EXDEV, String.valueOf(new SystemMismatchException(id(), offered).getMessage()));
        }
        if (id.isEmpty() && !offered.isEmpty()) {
            try {
                store(offered);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot store the system id in " + directories, e);
            }
        }
    }

    private void store(String known) throws IOException {
        for (Path directory : directories) {
            DirectoryLabel.SYSTEM.write(directory, known);
        }
        id = known;
    }

    /** Records that a client of another system was refused. */
    public SystemMismatchException refuseClient(@Nullable SocketAddress client, String clientSystem) {
        return refused(client, new SystemMismatchException(printable(clientSystem), id()));
    }

    /** Records that a server of another system has refused this process. */
    public SystemMismatchException refusedByServer(@Nullable SocketAddress server, String serverSystem) {
        return refused(server, new SystemMismatchException(id(), printable(serverSystem)));
    }

    private SystemMismatchException refused(@Nullable SocketAddress peer, SystemMismatchException mismatch) {
        String host = peer instanceof InetSocketAddress address ? address.getHostString() : "unknown";
        foreignPeers.add(host, String.valueOf(mismatch.getMessage()));
        return mismatch;
    }

    private static String printable(String received) {
        return DirectoryLabel.SYSTEM.isValid(received) ? received : "(invalid id)";
    }

    /** The recent refusals, for the health checks. */
    public ForeignPeers foreignPeers() {
        return foreignPeers;
    }
}
