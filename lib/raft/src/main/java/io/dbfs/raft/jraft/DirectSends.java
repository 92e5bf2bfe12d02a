package io.dbfs.raft.jraft;

import com.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Lets the thread that appends a leader's entries send them to the followers as well. JRaft would wake another thread for each follower,
 * because its own transports may block; {@code PeerClient} never does. All other tasks go to JRaft's default pool.
 */
final class DirectSends extends ThreadPoolExecutor {
    private static final String APPENDING_THREAD = "JRaft-NodeImpl-Disruptor";

    /** JRaft uses its default pool for a group that has none of its own. */
    private static final String NO_GROUP = "";

    private static final DirectSends INSTANCE = new DirectSends();
    private static final Set<String> GROUPS = ConcurrentHashMap.newKeySet();

    /** A replicator that is sending must not be entered again. */
    private final ThreadLocal<Boolean> isSending = ThreadLocal.withInitial(() -> false);

    /** JRaft requires this superclass, whose threads are never started. */
    private DirectSends() {
        super(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>());
    }

    /** Applies to all replicas of a group in this process. */
    static void enable(String groupId) {
        if (GROUPS.add(groupId)) {
            ThreadPoolsFactory.registerThreadPool(groupId, INSTANCE);
        }
    }

    @Override
    public void execute(Runnable task) {
        Future<?> unused = ThreadPoolsFactory.runInThread(NO_GROUP, task);
    }

    @Override
    public Future<?> submit(Runnable task) {
        if (task.getClass().getNestHost() != LogManagerImpl.class
                || !Thread.currentThread().getName().startsWith(APPENDING_THREAD)
                || isSending.get()) {
            return ThreadPoolsFactory.runInThread(NO_GROUP, task);
        }
        // A failure must not reach the caller, which has yet to write the entries to its own log.
        FutureTask<?> send = new FutureTask<>(task, null);
        isSending.set(true);
        send.run();
        isSending.set(false);
        return send;
    }
}
