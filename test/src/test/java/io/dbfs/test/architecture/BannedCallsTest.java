package io.dbfs.test.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Random;

/** Clocks, randomness and waiting come in through constructors: what takes them from the air cannot be tested. */
@AnalyzeClasses(packages = "io.dbfs", importOptions = MainClasses.class)
final class BannedCallsTest {
    @ArchTest
    static final ArchRule nobodySleeps = noClasses().should().callMethod(Thread.class, "sleep", long.class);

    @ArchTest
    static final ArchRule theWallClockIsInjected = noClasses().should().callMethod(System.class, "currentTimeMillis");

    /** Except in the deadlines of tests. */
    @ArchTest
    static final ArchRule theMonotonicClockIsInjected = noClasses()
            .that()
            .resideOutsideOfPackages("io.dbfs.test.harness", "io.dbfs.testing")
            .should()
            .callMethod(System.class, "nanoTime");

    @ArchTest
    static final ArchRule randomnessIsInjected = noClasses().should().callConstructor(Random.class);

    @ArchTest
    static final ArchRule nobodyPrintsStackTraces = noClasses().should().callMethod(Throwable.class, "printStackTrace");
}
