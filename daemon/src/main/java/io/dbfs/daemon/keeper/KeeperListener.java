package io.dbfs.daemon.keeper;

import io.dbfs.daemon.keeper.KeeperSocket.Message;
import io.dbfs.natives.ProcessUser;
import io.dbfs.natives.UnixListener;
import io.dbfs.natives.UnixSocket;
import java.io.IOException;
import java.util.function.BiConsumer;

/** Accepts the connections to a keeper from its own user, and passes their messages on. */
final class KeeperListener {
    private final UnixListener listener;
    private final BiConsumer<KeeperSocket, Message> receiver;

    private KeeperListener(UnixListener listener, BiConsumer<KeeperSocket, Message> receiver) {
        this.listener = listener;
        this.receiver = receiver;
    }

    /** Accepts connections for the rest of the process. The receiver is called on one thread for each connection. */
    static void start(UnixListener listener, BiConsumer<KeeperSocket, Message> receiver) {
        Thread thread = new Thread(new KeeperListener(listener, receiver)::accept, "keeper");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                UnixSocket socket = listener.accept();
                // Any local user can connect to a socket in the abstract namespace.
                if (socket.peerUser() == ProcessUser.id()) {
                    KeeperSocket peer = new KeeperSocket(socket);
                    peer.receiveAll(message -> receiver.accept(peer, message));
                } else {
                    socket.close();
                }
            }
        } catch (IOException e) {
            Keeper.report("the keeper cannot accept connections, so the daemon cannot be replaced: " + e.getMessage());
            listener.close();
        }
    }
}
