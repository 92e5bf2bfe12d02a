package io.dbfs.common.security;

import io.dbfs.proto.CallDeclaration;
import io.dbfs.proto.CallsProto;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.util.EnumSet;
import java.util.Set;

/** Who may call a method, as declared by the option {@code call} in its proto file. Immutable. */
public final class CallPolicy {
    private static final String PACKAGE = "dbfs.v1.";
    /** The file services, services that an operator has added to the gateways, health and reflection. */
    private static final CallDeclaration OTHER_SERVICES = CallDeclaration.newBuilder()
            .addRoles(CallDeclaration.Role.CLIENT)
            .addRoles(CallDeclaration.Role.ADMIN)
            .addRoles(CallDeclaration.Role.MOUNT)
            .build();

    private final CallDeclaration declared;
    private final Set<Role> roles = EnumSet.noneOf(Role.class);
    private final boolean internal;
    private final boolean tokens;

    private CallPolicy(MethodDescriptor<?, ?> method) {
        internal = method.getFullMethodName().startsWith(PACKAGE);
        tokens = !internal && !method.getFullMethodName().startsWith("grpc.");
        if (!internal) {
            declared = OTHER_SERVICES;
        } else if (method.getSchemaDescriptor() instanceof ProtoMethodDescriptorSupplier schema) {
            declared = schema.getMethodDescriptor().getOptions().getExtension(CallsProto.call);
        } else {
            declared = CallDeclaration.getDefaultInstance();
        }
        declared.getRolesList().forEach(role -> roles.add(Role.valueOf(role.name())));
    }

    /** Reads the policy of a method. This loads protobuf's descriptors, so servers do it once at startup and clients never. */
    public static CallPolicy of(MethodDescriptor<?, ?> method) {
        return new CallPolicy(method);
    }

    /** The option as it is written; empty for a method of this system that lacks it. */
    public CallDeclaration declaration() {
        return declared;
    }

    /** Whether a role may call the method. */
    public boolean allows(Role caller) {
        return roles.contains(caller) || (caller.administers() && roles.contains(Role.ADMIN));
    }

    /** Whether the holder of a certificate, who may be limited to an export, may call the method. */
    public boolean allows(PeerIdentity caller) {
        return allows(caller.role()) && (!caller.isLimited() || declared.getLimitedMounts());
    }

    /** Whether a local user without credentials may call the method. Unprivileged users reach only a gateway's services. */
    public boolean allows(LocalUser caller) {
        return caller.isPrivileged() || !internal;
    }

    /** Whether the method may be called without a certificate, in order to get one. */
    public boolean allowsAnybody() {
        return declared.getAnybody();
    }

    /** Whether the service identifies its callers itself: clients of the file services may show a token instead of a certificate. */
    public boolean allowsTokens() {
        return tokens;
    }

    /** Whether the method may be called without TLS as long as the system allows plain connections. */
    public boolean allowsPlain() {
        return !declared.getEncrypted();
    }

    /** Whether calls are recorded in the audit log. */
    public boolean isAudited() {
        return !declared.getAudit().isEmpty();
    }

    /** Whether the service or the audit log reads the caller's identity. */
    public boolean needsCaller() {
        return tokens || declared.getNeedsCaller() || (isAudited() && !allowsAnybody());
    }
}
