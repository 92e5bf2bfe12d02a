package io.dbfs.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.rpc.leader.SupernodeContact;
import io.grpc.Status;
import java.net.ConnectException;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class SupernodeContactTest {
    private final SupernodeContact contact = new SupernodeContact();

    @Test
    void whatIsDownIsNamedWithTheReason() {
        contact.failed("a:7400", unavailable(new ConnectException("Connection refused: a/10.0.0.1:7400")));
        contact.failed("b:7400", unavailable(new UnknownHostException("b: Name or service not known")));
        contact.failed("c:7400", Status.DEADLINE_EXCEEDED.withDescription("after 2 s"));
        assertFalse(contact.isReached());
        assertEquals(
                "supernode cannot be reached: a:7400 (connection refused), b:7400 (unknown host name), c:7400 (no answer);"
                        + " check that it is running and that the address is correct",
                contact.explain());
    }

    @Test
    void anotherServerIsNotSaidToBeDown() {
        contact.failed("a:7500", Status.UNIMPLEMENTED.withDescription("Method not found: dbfs.v1.Registry/GetRoutes"));
        assertFalse(contact.isReached());
        assertTrue(
                contact.explain().startsWith("no supernode is at a:7500: another server answered"), contact.explain());
    }

    @Test
    void aSupernodeWithoutMajorityIsNotSaidToBeDown() {
        contact.withoutLeader("a:7400");
        contact.failed("b:7400", unavailable(new ConnectException("Connection refused")));
        assertTrue(contact.isReached());
        assertEquals(
                "the supernode has no leader: a:7400 answered, but quorum requires that a majority of its processes are running and can reach each"
                        + " other; not reached: b:7400 (connection refused)",
                contact.explain());
    }

    private static Status unavailable(Exception cause) {
        return Status.UNAVAILABLE.withDescription("io exception").withCause(cause);
    }
}
