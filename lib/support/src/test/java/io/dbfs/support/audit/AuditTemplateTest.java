package io.dbfs.support.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.dbfs.proto.CreateTokenRequest;
import io.dbfs.proto.RemoveUserRequest;
import io.dbfs.proto.RevokeCertificateRequest;
import org.junit.jupiter.api.Test;

final class AuditTemplateTest {
    @Test
    void aChoiceDependsOnWhetherItsFieldIsSet() {
        String template = "{serial?{serial}|{role}/{name}}{role?, by role}";
        RevokeCertificateRequest.Builder request = RevokeCertificateRequest.newBuilder();

        assertEquals(
                "18446744073709551615",
                AuditTemplate.fill(template, request.setSerial(-1).build()));
        assertEquals(
                "node/a, by role",
                AuditTemplate.fill(
                        template, request.clear().setRole("node").setName("a").build()));
    }

    @Test
    void listsAreJoinedOrCounted() {
        CreateTokenRequest request = CreateTokenRequest.newBuilder()
                .addRoles("node")
                .addRoles("mount")
                .build();

        assertEquals("node+mount 2 node", AuditTemplate.fill("{roles} {roles.count} {roles.first}", request));
    }

    @Test
    void valuesAreNotExpandedAgain() {
        RemoveUserRequest request =
                RemoveUserRequest.newBuilder().setName("{other} $1").build();

        assertEquals("{other} $1", AuditTemplate.fill("{name?{name}}", request));
    }

    @Test
    void anUnknownFieldIsRejected() {
        assertThrows(
                IllegalArgumentException.class,
                () -> AuditTemplate.fill("{other}", RemoveUserRequest.getDefaultInstance()));
    }
}
