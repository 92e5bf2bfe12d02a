package io.dbfs.test.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The wall clock, randomness and waiting are passed to constructors, so that tests can replace them. */
@AnalyzeClasses(packages = "io.dbfs", importOptions = MainClasses.class)
final class BannedCallsTest {
    @ArchTest
    static final ArchRule nobodySleeps = noClasses().should().callMethod(Thread.class, "sleep", long.class);

    @ArchTest
    static final ArchRule theWallClockIsInjected = noClasses().should().callMethod(System.class, "currentTimeMillis");

    @ArchTest
    static final ArchRule randomnessIsInjected = noClasses().should().callConstructor(Random.class);

    @ArchTest
    static final ArchRule nobodyPrintsStackTraces = noClasses().should().callMethod(Throwable.class, "printStackTrace");

    /** On two CPUs the common pool has one thread, so a task that blocks there delays timeouts and the exits of processes. */
    @ArchTest
    static final ArchRule asynchronousTasksNameTheirExecutor = noClasses()
            .should()
            .callMethodWhere(describe("the common pool is the executor", BannedCallsTest::usesCommonPool));

    private static boolean usesCommonPool(JavaMethodCall call) {
        return call.getTargetOwner().isAssignableTo(CompletionStage.class)
                && (call.getName().endsWith("Async") || call.getName().equals("delayedExecutor"))
                && call.getTarget().getRawParameterTypes().stream()
                        .noneMatch(type -> type.isEquivalentTo(Executor.class));
    }
}
