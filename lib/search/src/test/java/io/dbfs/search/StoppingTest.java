package io.dbfs.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.Message;
import io.dbfs.common.FsException;
import io.dbfs.proto.GetRoutesReply;
import io.dbfs.proto.Inode;
import io.dbfs.proto.NodeAddress;
import io.dbfs.proto.Route;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An index that is closed while servers do not respond must not wait for each of them in turn. */
final class StoppingTest extends ScriptedServers {
    private static final List<String> SERVERS = List.of("127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3");

    private boolean respond = true;
    private int unanswered;

    StoppingTest() {
        super(SERVERS);
    }

    @Test
    void noFurtherNodeIsAsked() {
        groups.refresh();
        respond = false;
        ClusterContents contents = new ClusterContents(groups, channels, () -> 0);

        assertEquals(
                Map.of(),
                contents.read(List.of(Inode.newBuilder().setHomeCluster(1).build())));
        assertEquals(1, unanswered);
    }

    @Test
    void noFurtherSupernodeIsAsked() {
        respond = false;

        assertThrows(FsException.class, groups::refresh);
        assertEquals(1, unanswered);
    }

    /** Returns the routes of one cluster, or stops the process during a call that times out. */
    @Override
    Optional<Message.Builder> answer(String server, MethodDescriptor<?, ?> method) {
        if (!respond) {
            unanswered++;
            groups.stop();
            throw Status.DEADLINE_EXCEEDED.asRuntimeException();
        }
        Route.Builder route = Route.newBuilder().setClusterId(1);
        SERVERS.forEach(address -> route.addNodes(NodeAddress.newBuilder().setAddress(address)));
        return Optional.of(GetRoutesReply.newBuilder().addRoutes(route));
    }
}
