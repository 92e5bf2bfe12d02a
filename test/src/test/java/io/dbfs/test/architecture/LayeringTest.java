package io.dbfs.test.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;

/** The arrows between the modules, and which of them may know which library. */
@AnalyzeClasses(packages = "io.dbfs", importOptions = MainClasses.class)
final class LayeringTest {
    private static final String NATIVE = "io.dbfs.natives..";
    /** Belongs to the module {@code rpc}. It keeps this name because the Java SDK exposes it. */
    private static final String SECURITY = "io.dbfs.common.security..";

    private static final String SDK = "io.dbfs.services.client..";

    private static final String S3 = "io.dbfs.s3..";
    private static final String FUSE = "io.dbfs.fuse..";

    @ArchTest
    static final ArchRule modulesUseThoseBelow = Architectures.layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .optionalLayer("proto")
            .definedBy("io.dbfs.proto..", "io.dbfs.files..")
            .layer("common")
            .definedBy(resideInAPackage("io.dbfs.common..").and(not(resideInAPackage(SECURITY))))
            .layer("rpc")
            .definedBy("io.dbfs.rpc..", SECURITY)
            .layer("native")
            .definedBy(NATIVE)
            .layer("machine")
            .definedBy("io.dbfs.machine..")
            .layer("raft")
            .definedBy("io.dbfs.raft..")
            .layer("names")
            .definedBy("io.dbfs.names..")
            .layer("search")
            .definedBy("io.dbfs.search..")
            .layer("supernode")
            .definedBy("io.dbfs.supernode..")
            .layer("cluster")
            .definedBy("io.dbfs.cluster..")
            .layer("fuse-mount")
            .definedBy(FUSE)
            .layer("client")
            .definedBy("io.dbfs.client..")
            .layer("daemon")
            .definedBy("io.dbfs.daemon..")
            .layer("sdk")
            .definedBy(SDK)
            .layer("services")
            .definedBy(resideInAPackage("io.dbfs.services..").and(not(resideInAPackage(SDK))))
            .layer("s3")
            .definedBy(S3)
            .layer("admin")
            .definedBy("io.dbfs.admin..")
            .layer("host")
            .definedBy("io.dbfs.host..")
            .layer("console")
            .definedBy("io.dbfs.console..")
            .layer("cli")
            .definedBy("io.dbfs.cli..")
            .whereLayer("common")
            .mayOnlyAccessLayers("proto")
            .whereLayer("rpc")
            .mayOnlyAccessLayers("proto", "common")
            .whereLayer("native")
            .mayNotAccessAnyLayer()
            .whereLayer("machine")
            .mayOnlyAccessLayers("proto", "common")
            .whereLayer("raft")
            .mayOnlyAccessLayers("proto", "common", "rpc", "machine")
            .whereLayer("names")
            .mayOnlyAccessLayers("proto", "common", "machine")
            .whereLayer("search")
            .mayOnlyAccessLayers("proto", "common", "rpc", "machine", "names")
            .whereLayer("supernode")
            .mayOnlyAccessLayers("proto", "common", "rpc", "machine", "raft", "names", "search")
            .whereLayer("cluster")
            .mayOnlyAccessLayers("proto", "common", "rpc", "machine", "raft", "native")
            .whereLayer("fuse-mount")
            .mayOnlyAccessLayers("common", "native")
            .whereLayer("client")
            .mayOnlyAccessLayers("proto", "common", "rpc", "native", "names")
            .whereLayer("sdk")
            .mayOnlyAccessLayers("proto", "common", "rpc")
            .whereLayer("services")
            .mayOnlyAccessLayers("proto", "common", "rpc", "native", "client", "sdk")
            .whereLayer("s3")
            .mayOnlyAccessLayers("proto", "common", "rpc", "client", "services")
            .whereLayer("console")
            .mayOnlyAccessLayers("proto", "common", "rpc", "admin", "sdk")
            .whereLayer("admin")
            .mayOnlyAccessLayers("proto", "common", "rpc")
            .whereLayer("host")
            .mayOnlyBeAccessedByLayers("cli")
            .whereLayer("daemon")
            .mayOnlyAccessLayers("proto", "common", "rpc", "native", "client", "fuse-mount");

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
            .resideInAnyPackage("io.dbfs.machine..", "io.dbfs.names..", "io.dbfs.cluster.contents..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.grpc..", "java.nio.file..", "java.net..", "java.util.concurrent.atomic..")
            .because("policy is pure, I/O is an adapter");

    /** The frames of chunks and of short-circuit reads are those that nodes use, of io.dbfs.rpc.bulk. Under leases the mount runs the supernode's state machine, whose commands are messages. So are the records for the next daemon. */
    @ArchTest
    static final ArchRule theClientsCodecAloneKnowsProtobuf = noClasses()
            .that()
            .resideInAPackage("io.dbfs.client..")
            .and()
            .resideOutsideOfPackages(
                    "io.dbfs.client.codec", "io.dbfs.client.chunk", "io.dbfs.client.lease", "io.dbfs.client.kept")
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
