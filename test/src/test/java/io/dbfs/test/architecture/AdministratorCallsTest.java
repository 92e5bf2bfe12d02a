package io.dbfs.test.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import io.dbfs.common.security.CallPolicy;
import io.dbfs.common.security.Role;
import io.grpc.MethodDescriptor;
import java.util.List;

/** Commands run with an administrator's certificate, so the option {@code call} has to allow what they call. */
@AnalyzeClasses(packages = "io.dbfs", importOptions = MainClasses.class)
final class AdministratorCallsTest {
    @ArchTest
    static void administratorsMayCallWhatCommandsCall(JavaClasses classes) {
        List<MethodDescriptor<?, ?>> called = classes.stream()
                .filter(type -> type.getPackageName().matches("io\\.dbfs\\.(admin|backup|console|host|cli)\\b.*"))
                // This package is part of the servers, and uses their certificates.
                .filter(type -> !type.getPackageName().equals("io.dbfs.host.encryption"))
                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                .filter(AdministratorCallsTest::describesMethod)
                .<MethodDescriptor<?, ?>>map(AdministratorCallsTest::methodOf)
                .distinct()
                .toList();
        assertTrue(called.size() > 20, called::toString);
        assertEquals(
                List.of(),
                called.stream()
                        .filter(method -> !CallPolicy.of(method).allowsAnybody()
                                && !CallPolicy.of(method).allows(Role.ADMIN))
                        .map(MethodDescriptor::getFullMethodName)
                        .toList());
    }

    /** Such as {@code NamesGrpc.getLookupMethod()}. */
    private static boolean describesMethod(JavaMethodCall call) {
        return call.getTargetOwner().getName().matches("io\\.dbfs\\.proto\\.\\w+Grpc")
                && call.getName().matches("get\\w+Method");
    }

    private static MethodDescriptor<?, ?> methodOf(JavaMethodCall call) {
        try {
            Object method = Class.forName(call.getTargetOwner().getName())
                    .getMethod(call.getName())
                    .invoke(null);
            return (MethodDescriptor<?, ?>) method;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(call.getDescription(), e);
        }
    }
}
