package io.dbfs.supernode;

import io.dbfs.common.TimeSource;
import io.dbfs.common.security.TransportSecurity;
import io.dbfs.supernode.authority.AuthorityFiles;
import io.dbfs.supernode.authority.AuthorityKeys;
import io.dbfs.supernode.authority.AuthorityUpkeep;
import io.dbfs.supernode.authority.CallerAddress;
import io.dbfs.supernode.authority.ProvisionalCertificate;
import io.dbfs.supernode.authority.SecurityService;
import io.dbfs.supernode.authority.SharedSecrets;
import io.dbfs.supernode.authority.SystemAuthority;
import io.dbfs.supernode.authority.TokenRequests;
import io.dbfs.supernode.authority.UsersService;
import io.dbfs.supernode.contentbackup.ContentBackupsService;
import io.dbfs.supernode.encryption.EncryptionService;
import io.dbfs.supernode.encryption.KeyRing;
import io.dbfs.supernode.export.CapabilityReplies;
import io.dbfs.supernode.export.CapabilityService;
import io.dbfs.supernode.export.ExportsService;
import io.dbfs.supernode.group.SupernodeState;
import io.dbfs.support.audit.AuditLog;
import io.dbfs.support.audit.AuditedCalls;
import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The parts of a supernode process that use the certificate authority or the group key. Thread-safe. */
final class SecurityParts {

    private final AuthorityUpkeep upkeep;
    private final Optional<ProvisionalCertificate> provisional;
    private final List<BindableService> services;
    private final CapabilityReplies capabilities;
    private final KeyRing storageKeys;
    private final EncryptionService encryption;
    private final ContentBackupsService backups;

    /** @param directory contains the CA's files; empty if this process issues no certificates */
    SecurityParts(
            Supernode supernode,
            Optional<Path> directory,
            TransportSecurity security,
            AuditLog audit,
            InstantSource clock) {
        SupernodeState state = supernode.state();
        Optional<AuthorityFiles> files = directory.map(AuthorityFiles::new);
        AuthorityKeys keys = new AuthorityKeys(files);
        SystemAuthority authority = new SystemAuthority(state, keys, clock);

        SharedSecrets secrets = new SharedSecrets(keys, clock);
        upkeep = new AuthorityUpkeep(state, authority, files, secrets);
        provisional = directory.map(own -> new ProvisionalCertificate(state, keys, own, security, clock));
        services = List.of(
                new SecurityService(
                        state, authority, keys, new TokenRequests(authority, supernode::addresses), secrets, audit),
                new UsersService(state, authority, keys, audit, supernode.directories()::isEncrypted),
                new ExportsService(state, authority, audit),
                new CapabilityService(state, secrets));
        capabilities = new CapabilityReplies(state, secrets);
        storageKeys = supernode.keyRing(keys::groupKey);
        encryption = new EncryptionService(state.replies(), storageKeys, supernode.directories());
        backups = new ContentBackupsService(state, keys::groupKey, new TimeSource(clock, System::nanoTime));
    }

    /** The audit log beside the authority's files; without them nothing is written. */
    static AuditLog auditLog(Optional<Path> directory, InstantSource clock) {
        return new AuditLog(directory.map(path -> path.resolve(AuditLog.FILE)), AuditLog.DEFAULT_BYTES_MAX, clock);
    }

    List<ServerServiceDefinition> services(AuditedCalls audit) {
        return Stream.concat(
                        services.stream().map(service -> ServerInterceptors.intercept(service, new CallerAddress())),
                        Stream.of(encryption, backups).map(service -> audit.record(service.bindService(), "names")))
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
        storageKeys.tick();
        backups.tick();
    }
}
