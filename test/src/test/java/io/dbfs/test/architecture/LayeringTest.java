package io.dbfs.test.architecture;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Restricts the dependencies between modules, and those on libraries. */
@AnalyzeClasses(packages = "io.dbfs", importOptions = MainClasses.class)
final class LayeringTest {
    private static final String NATIVE = "io.dbfs.natives..";
    private static final String S3 = "io.dbfs.s3..";
    private static final String FUSE = "io.dbfs.fuse..";
    private static final String[] STATE_MACHINES = {"io.dbfs.machine..", "io.dbfs.names..", "io.dbfs.cluster.contents.."
    };

    /** A module has the name of its package below {@code io.dbfs}, except for these published packages. */
    private static final Map<String, String> PUBLISHED_PACKAGES = Map.of(
            "files", "proto",
            "common.security", "security",
            "services.client", "sdk",
            "services", "gateway");

    private static final String BASE = "proto common security rpc ";

    /** The modules that each module may use. Maven alone would also allow every transitive dependency. */
    private static final Map<String, String> ALLOWED = Map.ofEntries(
            entry("natives", ""),
            entry("common", "proto"),
            entry("security", "proto common"),
            entry("rpc", "proto common security"),
            entry("support", BASE),
            entry("machine", "proto common"),
            entry("names", "proto common machine"),
            entry("raft", BASE + "machine"),
            entry("search", BASE + "machine names"),
            entry("admin", BASE + "support"),
            entry("supernode", BASE + "support machine raft names search"),
            entry("cluster", BASE + "support machine raft natives"),
            entry("fuse", "common natives"),
            entry("client", BASE + "support natives machine names"),
            entry("daemon", BASE + "support natives client fuse"),
            entry("csi", BASE + "support natives client fuse"),
            entry("sdk", BASE),
            entry("gateway", BASE + "natives client sdk"),
            entry("s3", BASE + "support client gateway"),
            entry("console", BASE + "support admin sdk"),
            entry("backup", BASE + "support natives machine admin client fuse daemon host"),
            entry("commands", BASE + "natives admin sdk gateway host"));

    /** These modules assemble the others, and may use whatever their pom files provide. */
    private static final Set<String> UNRESTRICTED =
            Set.of("host", "server", "setup", "cli", "bench", "test", "testing");

    @ArchTest
    static void modulesUseThoseBelow(JavaClasses classes) {
        Set<String> violations = new TreeSet<>();
        for (JavaClass user : classes) {
            for (Dependency dependency : user.getDirectDependenciesFromSelf()) {
                JavaClass used = dependency.getTargetClass().getBaseComponentType();
                if (used.getName().startsWith("io.dbfs.") && !mayUse(moduleOf(user), moduleOf(used))) {
                    violations.add(user.getName() + " uses " + used.getName());
                }
            }
        }
        assertEquals(Set.of(), violations);
    }

    private static boolean mayUse(String user, String used) {
        return user.equals(used)
                || UNRESTRICTED.contains(user)
                || List.of(ALLOWED.getOrDefault(user, "").split(" ")).contains(used);
    }

    private static String moduleOf(JavaClass type) {
        String name = type.getName().substring("io.dbfs.".length());
        return PUBLISHED_PACKAGES.keySet().stream()
                .filter(published -> name.startsWith(published + "."))
                .max(Comparator.comparingInt(String::length))
                .map(PUBLISHED_PACKAGES::get)
                .orElse(name.substring(0, name.indexOf('.')));
    }

    @ArchTest
    static final ArchRule packagesAreFreeOfCycles =
            SlicesRuleDefinition.slices().matching("io.dbfs.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule onlyFuseMountAndNativeKnowJnr = noClasses()
            .that()
            .resideOutsideOfPackages(FUSE, NATIVE)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("jnr..", "ru.serce.jnrfuse..", "com.kenai.jffi..");

    @ArchTest
    static final ArchRule onlyOneClassCreatesLibraryLoaders = noClasses()
            .that()
            .doNotHaveFullyQualifiedName("io.dbfs.natives.NativeLibraries")
            .should()
            .callMethod("jnr.ffi.LibraryLoader", "create", Class.class.getName());

    @ArchTest
    static final ArchRule onlyTheCommandKnowsPicocli = noClasses()
            .that()
            .resideOutsideOfPackage("io.dbfs.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("picocli..");

    @ArchTest
    static final ArchRule onlyS3KnowsJetty = noClasses()
            .that()
            .resideOutsideOfPackage(S3)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.eclipse.jetty..");

    @ArchTest
    static final ArchRule onePackageKnowsJRaft = noClasses()
            .that()
            .resideOutsideOfPackage("io.dbfs.raft.jraft..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.alipay.sofa..");

    @ArchTest
    static final ArchRule rocksDbIsBehindItsPort = noClasses()
            .that()
            .resideOutsideOfPackages("io.dbfs.raft.rocksdb..", "io.dbfs.raft.jraft..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.rocksdb..");

    @ArchTest
    static final ArchRule stateMachinesArePure = noClasses()
            .that()
            .resideInAnyPackage(STATE_MACHINES)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.grpc..", "java.nio.file..", "java.net..", "java.util.concurrent.atomic..")
            .because("policy is pure, I/O is an adapter");

    /** The targets of method references count too, because {@code System::nanoTime} is as impure as a call. */
    @ArchTest
    static final ArchRule stateMachinesReadNoClock = noClasses()
            .that()
            .resideInAnyPackage(STATE_MACHINES)
            .should()
            .accessTargetWhere(
                    target(nameMatching("nanoTime|currentTimeMillis")).and(targetOwner(equivalentTo(System.class))));

    /**
     * Chunk frames, the commands that a mount applies under a directory lease, and the records for a takeover are
     * protobuf messages too.
     */
    @ArchTest
    static final ArchRule theClientsCodecAloneKnowsProtobuf = noClasses()
            .that()
            .resideInAPackage("io.dbfs.client..")
            .and()
            .resideOutsideOfPackages(
                    "io.dbfs.client.codec", "io.dbfs.client.chunk", "io.dbfs.client.lease", "io.dbfs.client.takeover")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.dbfs.proto..")
            .because("the model is ours and the messages are the wire's");

    @ArchTest
    static final ArchRule theModelKnowsNoTransport = noClasses()
            .that()
            .resideInAPackage("io.dbfs.client.model")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.dbfs.proto..", "com.google.protobuf..", "io.grpc..");

    @ArchTest
    static final ArchRule theKernelPortIsPure = classes()
            .that()
            .resideInAPackage("io.dbfs.common.fs")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("io.dbfs.common.fs", "io.dbfs.common", "java..", "org.jspecify..");

    @ArchTest
    static final ArchRule nativeKnowsJnrAlone = classes()
            .that()
            .resideInAPackage(NATIVE)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(NATIVE, "java..", "jnr..", "com.kenai.jffi..", "org.jspecify..");
}
