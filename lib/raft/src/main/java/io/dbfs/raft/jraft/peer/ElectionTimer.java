package io.dbfs.raft.jraft.peer;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/** Controls a replica's election timer in ways for which JRaft has no public method. */
public final class ElectionTimer {
    private ElectionTimer() {}

    /**
     * Starts the timer of a learner, unless it is running. JRaft starts it only when a replica steps down as a voter, so a replica that
     * started as a learner and was promoted would never become a candidate. If it has the longest log when the leader fails, no other
     * voter can win either. A running timer does no harm to a learner, because JRaft holds no election outside the configuration.
     */
    public static void start(NodeImpl node) {
        try {
            Field timer = NodeImpl.class.getDeclaredField("electionTimer");
            timer.setAccessible(true);
            ((RepeatedTimer) timer.get(node)).start();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of JRaft has another election timer", e);
        }
    }

    /** Does what the timer does when it expires: starts an election, unless a leader was heard within the election timeout. */
    static void expire(NodeImpl node) {
        try {
            Method handler = NodeImpl.class.getDeclaredMethod("handleElectionTimeout");
            handler.setAccessible(true);
            handler.invoke(node);
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("cannot start an election in " + node.getNodeId(), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of JRaft has another election timer", e);
        }
    }
}
