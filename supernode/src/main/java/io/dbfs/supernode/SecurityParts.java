package io.dbfs.supernode;

import io.dbfs.common.security.TransportSecurity;
import io.dbfs.proto.AddSupernodeReply;
import io.dbfs.proto.AddSupernodeRequest;
import io.dbfs.proto.BackupGrpc;
import io.dbfs.proto.BeginProfileReply;
import io.dbfs.proto.ChangeMirrorReply;
import io.dbfs.proto.ExpectMountReply;
import io.dbfs.proto.FinalizeUpgradeReply;
import io.dbfs.proto.HealthChecksGrpc;
import io.dbfs.proto.MuteFindingsReply;
import io.dbfs.proto.NamespaceChecksGrpc;
import io.dbfs.proto.OpenStateReply;
import io.dbfs.proto.PromoteSupernodeReply;
import io.dbfs.proto.RegistryGrpc;
import io.dbfs.proto.RemoveSupernodeReply;
import io.dbfs.proto.RemoveSupernodeRequest;
import io.dbfs.proto.SessionsGrpc;
import io.dbfs.proto.SetPolicyReply;
import io.dbfs.proto.StrayReply;
import io.dbfs.rpc.audit.AuditLog;
import io.dbfs.rpc.audit.AuditedCalls;
import io.dbfs.supernode.authority.AuthorityFiles;
import io.dbfs.supernode.authority.AuthorityKeys;
import io.dbfs.supernode.authority.AuthorityUpkeep;
import io.dbfs.supernode.authority.ProvisionalCertificate;
import io.dbfs.supernode.authority.SharedSecrets;
import io.dbfs.supernode.authority.SystemAuthority;
import io.dbfs.supernode.authority.TokenRequests;
import io.dbfs.supernode.gateway.CallerAddress;
import io.dbfs.supernode.gateway.CapabilityReplies;
import io.dbfs.supernode.gateway.CapabilityService;
import io.dbfs.supernode.gateway.ExportsService;
import io.dbfs.supernode.gateway.SecurityService;
import io.dbfs.supernode.gateway.UsersService;
import io.dbfs.supernode.replica.Namespace;
import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The certificate authority's part of a supernode process. Thread-safe. */
final class SecurityParts {

    private final AuditLog audit;
    private final AuthorityUpkeep upkeep;
    private final Optional<ProvisionalCertificate> provisional;
    private final List<BindableService> services;
    private final CapabilityReplies capabilities;

    /**
     * @param directory of the authority's files; empty: this process certifies nobody
     * @param servers returns "host:port" of all processes of the group
     */
    SecurityParts(
            Namespace namespace,
            Optional<Path> directory,
            Supplier<List<String>> servers,
            TransportSecurity security,
            AuditLog audit,
            InstantSource clock) {
        Optional<AuthorityFiles> files = directory.map(AuthorityFiles::new);
        AuthorityKeys keys = new AuthorityKeys(files);
        SystemAuthority authority = new SystemAuthority(namespace, keys, clock);
        this.audit = audit;
        SharedSecrets secrets = new SharedSecrets(keys, clock);
        upkeep = new AuthorityUpkeep(namespace, authority, files, secrets);
        provisional = directory.map(own -> new ProvisionalCertificate(namespace, keys, own, security, clock));
        services = List.of(
                new SecurityService(namespace, authority, keys, new TokenRequests(authority, servers), secrets, audit),
                new UsersService(namespace, authority, audit),
                new ExportsService(namespace, authority, audit),
                new CapabilityService(namespace, secrets));
        capabilities = new CapabilityReplies(namespace, secrets);
    }

    /** The audit log beside the authority's files; without them nothing is written. */
    static AuditLog auditLog(Optional<Path> directory, InstantSource clock) {
        return new AuditLog(directory.map(path -> path.resolve(AuditLog.FILE)), AuditLog.DEFAULT_BYTES_MAX, clock);
    }

    /** Notes what others of the process's services do and refuse. */
    AuditedCalls administration() {
        return new AuditedCalls(audit)
                .with(
                        RegistryGrpc.getFinalizeUpgradeMethod(),
                        "finalize upgrade",
                        request -> "",
                        FinalizeUpgradeReply::getRefusal)
                .with(
                        RegistryGrpc.getAddSupernodeMethod(),
                        "add supernode",
                        AddSupernodeRequest::getAddress,
                        AddSupernodeReply::getRefusal)
                .with(
                        RegistryGrpc.getRemoveSupernodeMethod(),
                        "remove supernode",
                        RemoveSupernodeRequest::getAddress,
                        RemoveSupernodeReply::getRefusal)
                .with(
                        HealthChecksGrpc.getMuteFindingsMethod(),
                        "mute findings",
                        request -> (request.getCode() + " " + request.getSubject()).strip(),
                        MuteFindingsReply::getRefusal)
                .with(
                        SessionsGrpc.getExpectMountMethod(),
                        "change persistent mounts",
                        request -> (request.getExpected() ? "add " : "remove ") + request.getHost() + ":"
                                + request.getMountPoint(),
                        ExpectMountReply::getRefusal)
                .with(
                        RegistryGrpc.getPromoteSupernodeMethod(),
                        "promote supernode",
                        request -> "",
                        PromoteSupernodeReply::getRefusal)
                .with(
                        HealthChecksGrpc.getBeginProfileMethod(),
                        "profile mount",
                        request -> "session " + Long.toUnsignedString(request.getSession()),
                        BeginProfileReply::getRefusal)
                .with(BackupGrpc.getOpenStateMethod(), "back up names", request -> "", OpenStateReply::getRefusal)
                .with(
                        NamespaceChecksGrpc.getDropStrayMethod(),
                        "drop stray contents",
                        request -> request.getInodesCount() + " files",
                        StrayReply::getRefusal)
                .with(
                        RegistryGrpc.getChangeMirrorMethod(),
                        "change mirror",
                        request ->
                                (request.getChange() + " " + request.getCluster() + " " + request.getMirror()).strip(),
                        ChangeMirrorReply::getRefusal)
                .with(
                        RegistryGrpc.getSetPolicyMethod(),
                        "set policy",
                        request -> (request.getMirrored() ? "mirror" : "no mirror") + " for "
                                + request.getDirectoriesCount() + " directories from inode "
                                + request.getDirectoriesList().stream()
                                        .findFirst()
                                        .orElse(0L),
                        SetPolicyReply::getRefusal);
    }

    List<ServerServiceDefinition> services() {
        return services.stream()
                .map(service -> ServerInterceptors.intercept(service, new CallerAddress()))
                .toList();
    }

    /** To be applied to the service of names. */
    ServerInterceptor capabilities() {
        return capabilities;
    }

    /** Background work; called once a second. */
    void tick() {
        provisional.ifPresent(ProvisionalCertificate::tick);
        upkeep.tick();
    }
}
