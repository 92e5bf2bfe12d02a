package io.dbfs.test.architecture;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.dbfs.common.Errno;
import io.dbfs.common.Refusals;
import io.dbfs.common.security.CallPolicy;
import io.dbfs.common.security.Role;
import io.dbfs.proto.CallDeclaration;
import io.dbfs.proto.Refusal;
import io.dbfs.proto.WireGrpc;
import io.dbfs.support.audit.AuditTemplate;
import io.dbfs.test.harness.ContractMethods;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Each method of the contract declares who may call it and whether it is audited, and its reply can carry a refusal. */
final class CallDeclarationsTest {
    private static List<String> methodsThat(Predicate<MethodDescriptor<?, ?>> condition) throws Exception {
        return ContractMethods.all().stream()
                .filter(condition)
                .map(MethodDescriptor::getFullMethodName)
                .toList();
    }

    private static Message prototype(MethodDescriptor.Marshaller<?> marshaller) {
        return (Message) marshaller.parse(new ByteArrayInputStream(new byte[0]));
    }

    @Test
    void everyMethodDeclaresWhoMayCallIt() throws Exception {
        assertEquals(
                List.of(),
                methodsThat(method -> {
                    CallPolicy policy = CallPolicy.of(method);
                    return policy.allowsAnybody()
                            != policy.declaration().getRolesList().isEmpty();
                }),
                "these methods need option (call) with either roles or anybody; see calls.proto");
    }

    @Test
    void everyMethodOfAdministratorsIsEitherAuditedOrReadOnly() throws Exception {
        assertEquals(
                List.of(),
                methodsThat(method -> {
                    CallPolicy policy = CallPolicy.of(method);
                    return policy.allows(Role.ADMIN)
                            && policy.isAudited() == policy.declaration().getReadOnly();
                }),
                "these methods need either audit or read_only in option (call)");
    }

    @Test
    void auditTemplatesNameFieldsOfTheRequest() throws Exception {
        for (MethodDescriptor<?, ?> method : ContractMethods.all()) {
            CallDeclaration declared = CallPolicy.of(method).declaration();
            String template = declared.getAudit().replace("{state}", "") + declared.getAuditSubject();
            Message request = prototype(method.getRequestMarshaller());
            // Without the choices, the values in both of their branches are looked up.
            String values = template.replaceAll("\\{(\\w+)\\?", "{$1}");

            assertDoesNotThrow(() -> AuditTemplate.fill(values, request), template);
            assertFalse(AuditTemplate.fill(template, request).matches(".*[{}].*"), template);
        }
    }

    @Test
    void theRefusalIsFieldOneOfEveryReply() throws Exception {
        Refusal refusal = Refusals.of(Errno.EBUSY, "busy");

        // The service Wire describes one process and never refuses.
        assertEquals(
                List.of(),
                methodsThat(method -> {
                    Message reply = prototype(method.getResponseMarshaller());
                    FieldDescriptor first = reply.getDescriptorForType().findFieldByNumber(1);
                    return !WireGrpc.SERVICE_NAME.equals(method.getServiceName())
                            && (first == null
                                    || !first.getName().equals("refusal")
                                    || !Refusals.in(Refusals.reply(reply, refusal))
                                            .equals(refusal));
                }),
                "the replies of these methods need: Refusal refusal = 1;");
    }
}
