package io.dbfs.test.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Random;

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
}
