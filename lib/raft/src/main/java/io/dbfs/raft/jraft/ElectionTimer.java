package io.dbfs.raft.jraft;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import java.lang.reflect.Field;

/**
 * Starts the election timer of a learner. JRaft starts it only when a replica steps down as a voter, so a replica that started as
 * a learner and was promoted would never become a candidate. If it has the longest log when the leader fails, no other voter can
 * win either. A running timer does no harm to a learner, because JRaft holds no election outside the configuration.
 */
final class ElectionTimer {
    private ElectionTimer() {}

    /** Does nothing if the timer is running. */
    static void start(NodeImpl node) {
        try {
            Field timer = NodeImpl.class.getDeclaredField("electionTimer");
            timer.setAccessible(true);
            ((RepeatedTimer) timer.get(node)).start();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of JRaft has another election timer", e);
        }
    }
}
