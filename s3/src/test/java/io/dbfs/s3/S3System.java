package io.dbfs.s3;

import com.google.common.base.Suppliers;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.cluster.member.LeaderSettings;
import io.dbfs.cluster.node.MemoryCluster;
import io.dbfs.common.TimeSource;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.common.metrics.MetricValues;
import io.dbfs.common.metrics.Metrics;
import io.dbfs.common.security.Credentials;
import io.dbfs.common.security.Role;
import io.dbfs.common.security.SecurityDirectory;
import io.dbfs.proto.AddUserRequest;
import io.dbfs.proto.CreateS3KeyReply;
import io.dbfs.proto.CreateS3KeyRequest;
import io.dbfs.proto.UserInfo;
import io.dbfs.proto.UsersGrpc;
import io.dbfs.rpc.Channels;
import io.dbfs.rpc.HostPort;
import io.dbfs.rpc.leader.GroupCalls;
import io.dbfs.rpc.leader.RetryPolicy;
import io.dbfs.rpc.leader.SystemGroups;
import io.dbfs.services.GatewayConfig;
import io.dbfs.services.GatewayFiles;
import io.dbfs.services.GatewayServices;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.ServiceUser;
import io.dbfs.supernode.MemorySupernode;
import io.dbfs.supernode.authority.NewSystem;
import io.dbfs.support.audit.AuditLog;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** An in-memory system with security, two clusters and two endpoints, which all tests of a JVM share. */
final class S3System {
    static final String DOMAIN = "s3.test";
    static final ServiceUser ALICE = new ServiceUser(1000, 100, Set.of(100));

    private static final Supplier<S3System> SHARED = Suppliers.memoize(() -> new S3System("one", "two"));

    final Path directory;
    final SecurityDirectory certificates;
    final GroupCalls admin;
    final Metrics metrics = new Metrics();
    final HeapBudget budget = new HeapBudget(64 << 20, 0);
    /** The SDK signs the chunks of a body over HTTP, and sends them unsigned over HTTPS. */
    final URI http;

    final URI https;
    /** A third client of the system, which stands for a mount. */
    final GatewayFiles mount;

    final AwsBasicCredentials aliceKey;
    final S3Client alice;
    final S3Client aliceOverTls;
    final S3Client bob;

    private final List<String> supernodes;
    private final SdkHttpClient connections;
    private final AuditLog audit;

    static S3System shared() {
        return SHARED.get();
    }

    S3System(String... clusters) {
        System.setProperty("aws.disableEc2Metadata", "true");
        try {
            directory = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "s3-system")
                    .toAbsolutePath();
            certificates = new SecurityDirectory(directory.resolve("security"));
            NewSystem.found(List.of(new NewSystem.Host(certificates, "one", List.of(Role.values()))), Instant.now());
            supernodes = List.of(MemorySupernode.start(
                            "127.0.0.1:0",
                            certificates.open(Role.SUPERNODE),
                            Optional.of(certificates.of(Role.SUPERNODE)))
                    .address());
            for (String cluster : clusters) {
                startCluster(cluster);
            }
            admin = supernodeAs(Role.ADMIN);
            audit = new AuditLog(
                    Optional.of(directory.resolve(AuditLog.FILE)), AuditLog.DEFAULT_BYTES_MAX, InstantSource.system());
            http = startEndpoint(false);
            https = startEndpoint(true);
            mount = newGateway().files();
            mount.store().setMode(ServiceUser.ROOT, new FilePath(List.of()), 01777);
            connections = trustingTheSystem();
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        aliceKey = addUser("alice", ALICE.uid());
        alice = client(http, aliceKey).build();
        aliceOverTls = client(https, aliceKey).build();
        bob = client(http, addUser("bob", 2000)).build();
    }

    @CanIgnoreReturnValue
    MemoryCluster startCluster(String name) throws IOException {
        return MemoryCluster.start(name, 1, supernodes, LeaderSettings.of(1, 1, 1 << 20), certificates.open(Role.NODE));
    }

    GroupCalls supernodeAs(Role role) throws IOException {
        return new SystemGroups(
                        () -> supernodes,
                        new Channels(certificates.open(role))::control,
                        RetryPolicy.of(Duration.ofSeconds(60)))
                .supernode();
    }

    private GatewayServices newGateway() throws IOException {
        return new GatewayServices(
                GatewayConfig.of("127.0.0.1:0", supernodes, "localhost").withSecurity(certificates.open(Role.GATEWAY)));
    }

    private URI startEndpoint(boolean usesTls) throws IOException {
        S3Config config = new S3Config(
                new HostPort("127.0.0.1", 0), new FilePath(List.of()), List.of("127.0.0.1", DOMAIN), usesTls);
        EndpointCertificate certificate =
                new EndpointCertificate(supernodeAs(Role.GATEWAY), config.names(), InstantSource.system());
        GatewayServices gateway = newGateway();
        gateway.describe(metrics.with("tls", Boolean.toString(usesTls)));
        S3Endpoint endpoint = S3Endpoint.bind(config, gateway, certificate, audit, budget, TimeSource.SYSTEM);
        endpoint.describe(metrics.with("tls", Boolean.toString(usesTls)));
        endpoint.start();
        return URI.create(endpoint.url());
    }

    private SdkHttpClient trustingTheSystem() throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        trusted.setCertificateEntry(
                "system",
                Credentials.load(certificates.of(Role.CLIENT)).authorities().get(0));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        return Apache5HttpClient.builder()
                .tlsTrustManagersProvider(trust::getTrustManagers)
                .socketTimeout(Duration.ofSeconds(60))
                .connectionTimeout(Duration.ofSeconds(60))
                .proxyConfiguration(ProxyConfiguration.builder()
                        .useEnvironmentVariableValues(false)
                        .useSystemPropertyValues(false)
                        .build())
                .build();
    }

    /** The sum of all values of a metric at both endpoints. */
    double metric(String name) {
        return metrics.families().stream()
                .filter(family -> family.name().equals(name))
                .flatMap(family -> family.values().all().stream())
                .mapToDouble(MetricValues.Value::number)
                .sum();
    }

    /** Adds a user with a key. */
    AwsBasicCredentials addUser(String name, int uid) {
        admin.call(
                UsersGrpc.getAddUserMethod(),
                AddUserRequest.newBuilder()
                        .setUser(UserInfo.newBuilder().setName(name).setUid(uid).setGid(uid / 10))
                        .build());
        CreateS3KeyReply key = admin.call(
                UsersGrpc.getCreateS3KeyMethod(),
                CreateS3KeyRequest.newBuilder().setName(name).build());
        return AwsBasicCredentials.create(key.getInfo().getId(), key.getSecret());
    }

    /** Its clients do not retry, which would hide failures. */
    S3ClientBuilder client(URI endpoint, AwsBasicCredentials key) {
        return S3Client.builder()
                .httpClient(connections)
                .endpointOverride(endpoint)
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(key))
                .overrideConfiguration(settings -> settings.retryStrategy(AwsRetryStrategy.doNotRetry())
                        .defaultProfileFile(ProfileFile.aggregator().build()));
    }
}
