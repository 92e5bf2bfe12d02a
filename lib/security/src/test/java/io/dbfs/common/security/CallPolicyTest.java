package io.dbfs.common.security;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.proto.ContentsGrpc;
import io.dbfs.proto.MembersGrpc;
import io.dbfs.proto.NamesGrpc;
import io.dbfs.proto.RegistryGrpc;
import io.grpc.MethodDescriptor;
import org.junit.jupiter.api.Test;

final class CallPolicyTest {
    private static MethodDescriptor<?, ?> undeclared(String name) {
        return NamesGrpc.getExecuteMethod().toBuilder()
                .setFullMethodName(name)
                .setSchemaDescriptor(null)
                .build();
    }

    @Test
    void rolesDoWhatTheyAreFor() {
        assertTrue(CallPolicy.of(NamesGrpc.getExecuteMethod()).allows(Role.MOUNT));
        assertTrue(CallPolicy.of(MembersGrpc.getRewriteMethod()).allows(Role.MOUNT), "fsync after a node has failed");
        assertTrue(CallPolicy.of(RegistryGrpc.getReportNodeMethod()).allows(Role.NODE));
        assertTrue(CallPolicy.of(undeclared("grpc.health.v1.Health/Check")).allows(Role.CLIENT));
        assertTrue(Role.NODE.replicatesTo(Role.NODE));
    }

    @Test
    void aSupernodeHostAdministers() {
        assertTrue(CallPolicy.of(MembersGrpc.getDrainMethod()).allows(Role.SUPERNODE));
    }

    @Test
    void rolesDoNothingElse() {
        assertFalse(CallPolicy.of(NamesGrpc.getExecuteMethod()).allows(Role.NODE));
        assertFalse(CallPolicy.of(RegistryGrpc.getReportNodeMethod()).allows(Role.MOUNT));
        assertFalse(CallPolicy.of(ContentsGrpc.getExecuteMethod()).allows(Role.CLIENT));
        assertFalse(CallPolicy.of(undeclared("dbfs.v1.Unknown/Execute")).allows(Role.ADMIN));
        assertFalse(Role.MOUNT.replicatesTo(Role.NODE));
        assertFalse(Role.NODE.replicatesTo(Role.SUPERNODE));
        assertFalse(Role.CLIENT.transfersChunks());
    }
}
