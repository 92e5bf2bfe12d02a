package io.dbfs.common.security;

import static io.dbfs.common.security.Role.ADMIN;
import static io.dbfs.common.security.Role.CLIENT;
import static io.dbfs.common.security.Role.GATEWAY;
import static io.dbfs.common.security.Role.MOUNT;
import static io.dbfs.common.security.Role.NODE;
import static io.dbfs.common.security.Role.SUPERNODE;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What each role may call. Every method of the system's own services has a row; a method without one may be called by nobody. Thread-safe.
 *
 * <p>The supernode role may call whatever an administrator may, so that root on any supernode host can administer the system.
 *
 * <p>A storage node also serves the file services, and does so with a second certificate, as a gateway.
 */
public final class RoleTable {
    private static final String PACKAGE = "dbfs.v1.";
    /** The file services, services that an operator has added to the gateways, health and reflection. */
    private static final Set<Role> OTHER_SERVICES = EnumSet.of(CLIENT, ADMIN, MOUNT);

    private record Row(String method, Set<Role> roles) {}

    private static final Map<String, Set<Role>> ROWS = Stream.of(
                    row("Wire/Describe", SUPERNODE, NODE, MOUNT, GATEWAY, CLIENT, ADMIN),
                    row("Wire/ListPlainClients", ADMIN),
                    row("Wire/ListSlowRequests", ADMIN),
                    row("Registry/GetRoutes", SUPERNODE, NODE, MOUNT, GATEWAY, ADMIN),
                    row("Registry/ReportNode", NODE),
                    row("Registry/GetStatus", SUPERNODE, NODE, MOUNT, GATEWAY, ADMIN),
                    row("Registry/GetGateways", SUPERNODE, NODE, MOUNT, GATEWAY, CLIENT, ADMIN),
                    row("Registry/FinalizeUpgrade", ADMIN),
                    // A process that joins or leaves asks for itself.
                    row("Registry/AddSupernode", SUPERNODE, ADMIN),
                    row("Registry/RemoveSupernode", SUPERNODE, ADMIN),
                    row("Registry/ChangeMirror", ADMIN),
                    row("Registry/SetPolicy", ADMIN),
                    row("Registry/PromoteSupernode", ADMIN),
                    row("HealthChecks/GetFindings", SUPERNODE, MOUNT, ADMIN),
                    row("HealthChecks/MuteFindings", ADMIN),
                    row("HealthChecks/GetSlowOperations", ADMIN),
                    row("HealthChecks/GetActivity", ADMIN),
                    row("HealthChecks/GetActivityHistory", ADMIN),
                    row("HealthChecks/BeginProfile", ADMIN),
                    row("HealthChecks/GetProfile", ADMIN),
                    row("Security/Renew", SUPERNODE, NODE, MOUNT, GATEWAY, CLIENT, ADMIN),
                    row("Security/Leave", SUPERNODE, NODE, MOUNT, GATEWAY, CLIENT, ADMIN),
                    row("Security/GetTrust", SUPERNODE, NODE, MOUNT, GATEWAY, CLIENT, ADMIN),
                    row("Security/CreateToken", ADMIN),
                    row("Security/ListTokens", ADMIN),
                    row("Security/RevokeToken", ADMIN),
                    row("Security/ListCertificates", ADMIN),
                    row("Security/RevokeCertificate", ADMIN),
                    row("Security/RotateAuthority", ADMIN),
                    row("Users/AddUser", ADMIN),
                    row("Users/RemoveUser", ADMIN),
                    row("Users/ListUsers", GATEWAY, ADMIN),
                    row("Users/CreateUserToken", ADMIN),
                    row("Users/RevokeUserToken", ADMIN),
                    row("Security/AllowPlain", ADMIN),
                    row("Capabilities/GetCapabilities", MOUNT),
                    row("Capabilities/GetCapabilityKeys", NODE),
                    // Mounts only for volumes of the storage driver, which the service checks.
                    row("Exports/CreateExport", MOUNT, ADMIN),
                    row("Exports/ListExports", ADMIN),
                    row("Exports/RemoveExport", MOUNT, ADMIN),
                    row("Names/Execute", MOUNT, GATEWAY),
                    row("Names/Lookup", MOUNT, GATEWAY, ADMIN),
                    row("Names/GetInodes", MOUNT, GATEWAY, ADMIN),
                    row("Names/ReadLink", MOUNT, GATEWAY),
                    row("Names/ReadDirectory", MOUNT, GATEWAY, ADMIN),
                    row("Names/GetXattr", MOUNT, GATEWAY),
                    row("Names/ListXattrs", MOUNT, GATEWAY),
                    row("Names/StatFilesystem", MOUNT, GATEWAY),
                    row("Names/FindNames", MOUNT, GATEWAY, ADMIN),
                    row("Names/ListOwned", GATEWAY),
                    row("Names/GetPlaces", GATEWAY),
                    row("Sessions/OpenSession", MOUNT, GATEWAY),
                    row("Sessions/KeepAlive", MOUNT, GATEWAY),
                    row("Sessions/CloseSession", MOUNT, GATEWAY),
                    row("Sessions/ExpectMount", MOUNT, ADMIN),
                    row("Leases/OpenJournal", MOUNT),
                    row("Leases/AcquireLease", MOUNT),
                    row("Leases/FetchEntries", MOUNT),
                    row("Leases/ShipJournal", MOUNT),
                    row("Leases/KeepLeases", MOUNT),
                    row("Leases/AwaitJournals", SUPERNODE),
                    row("Changes/Watch", MOUNT, GATEWAY),
                    // Nodes of a mirror copy what has changed in the other cluster.
                    row("ChangeLog/Follow", SUPERNODE, GATEWAY, NODE),
                    row("ChangeLog/Pin", SUPERNODE, GATEWAY),
                    // Supernode processes create the scheduled backups.
                    row("Backup/OpenState", ADMIN),
                    row("Backup/ReadState", ADMIN),
                    row("ChangeLog/DescribeLog", SUPERNODE, GATEWAY, NODE),
                    row("SearchIndex/Find", GATEWAY),
                    row("SearchIndex/DescribeIndex", GATEWAY),
                    // The supernode has the contents of deleted files dropped, and reads sizes for its search index.
                    row("Contents/Execute", SUPERNODE, MOUNT, GATEWAY),
                    row("Contents/Stat", SUPERNODE, MOUNT, GATEWAY, ADMIN),
                    row("Contents/Open", MOUNT, GATEWAY),
                    // Nodes pack small pieces of files.
                    row("Contents/GetExtents", MOUNT, GATEWAY, ADMIN, NODE),
                    row("Contents/Allocate", MOUNT, GATEWAY, NODE),
                    row("Contents/ReportBadReplica", MOUNT, GATEWAY, NODE),
                    row("Contents/AbandonChunks", MOUNT, GATEWAY, NODE),
                    row("Contents/ListLost", MOUNT, ADMIN),
                    row("Contents/AssessLoss", MOUNT, ADMIN),
                    row("Locks/Execute", MOUNT, GATEWAY),
                    row("Locks/TestLock", MOUNT, GATEWAY),
                    row("Locks/KeepLocks", MOUNT, GATEWAY),
                    row("Locks/Settled", MOUNT, GATEWAY),
                    row("Locks/ListLocks", ADMIN),
                    row("ChunkControl/SyncChunks", MOUNT, GATEWAY, NODE),
                    row("Scrub/StartScrub", ADMIN),
                    row("Scrub/GetScrub", MOUNT, ADMIN),
                    row("Scrub/VerifyChunks", ADMIN),
                    row("MirrorSource/ListFiles", NODE),
                    row("MirrorSource/ReadFile", NODE),
                    row("MirrorSource/ConfirmCopies", NODE),
                    row("NamespaceChecks/ReadTree", MOUNT, ADMIN),
                    row("NamespaceChecks/ListHeld", ADMIN),
                    row("NamespaceChecks/FindStray", ADMIN),
                    row("NamespaceChecks/DropStray", ADMIN),
                    row("ContentsChecks/CheckFiles", ADMIN),
                    row("ContentsChecks/CollectChunks", ADMIN),
                    row("Members/Join", NODE),
                    row("Members/Leave", NODE, ADMIN),
                    row("Members/Drain", ADMIN),
                    row("Members/Maintain", ADMIN),
                    row("Members/Stopping", NODE),
                    row("Members/ListNodes", NODE, MOUNT, ADMIN),
                    row("Members/ListTasks", MOUNT, ADMIN),
                    row("Members/Heartbeat", NODE),
                    row("Members/CheckChunks", NODE),
                    // Nodes pack small pieces; mounts store chunks again that too few nodes have made durable.
                    row("Members/Rewrite", NODE, MOUNT, GATEWAY))
            .collect(Collectors.toUnmodifiableMap(Row::method, Row::roles));

    /** What a mount may call that is limited to an export: the services that check each request of such a caller. */
    private static final Set<String> LIMITED = Stream.of(
                    "Wire/Describe",
                    "Registry/GetRoutes",
                    "Security/Renew",
                    "Security/Leave",
                    "Security/GetTrust",
                    "Capabilities/GetCapabilities",
                    "Names/Execute",
                    "Names/Lookup",
                    "Names/GetInodes",
                    "Names/ReadLink",
                    "Names/ReadDirectory",
                    "Names/GetXattr",
                    "Names/ListXattrs",
                    "Names/StatFilesystem",
                    "Sessions/OpenSession",
                    "Sessions/KeepAlive",
                    "Sessions/CloseSession",
                    "Sessions/ExpectMount",
                    "Changes/Watch",
                    "Contents/Execute",
                    "Contents/Stat",
                    "Contents/Open",
                    "Contents/GetExtents",
                    "Contents/Allocate",
                    "Contents/ReportBadReplica",
                    "Contents/AbandonChunks",
                    "Locks/Execute",
                    "Locks/TestLock",
                    "Locks/KeepLocks",
                    "Locks/Settled",
                    "ChunkControl/SyncChunks",
                    "Members/Rewrite")
            .map(PACKAGE::concat)
            .collect(Collectors.toUnmodifiableSet());

    /** Methods whose services ask who calls, beside the file services. */
    private static final Set<String> ASKING = methods(
            "Security/",
            "Users/",
            "Exports/",
            "Capabilities/",
            "Registry/",
            "Members/Leave",
            "Members/Drain",
            "NamespaceChecks/DropStray",
            "Backup/OpenState",
            "Members/Maintain",
            "Scrub/",
            "ContentsChecks/CollectChunks",
            "Sessions/ExpectMount",
            "HealthChecks/BeginProfile",
            "HealthChecks/MuteFindings");

    /** Methods that are never called without encryption: what they do, or reveal, lasts longer than the move to TLS. */
    private static final Set<String> ENCRYPTED = methods("Security/", "Users/", "Exports/", "Capabilities/", "Backup/");

    private RoleTable() {}

    /** The methods that begin like this. */
    private static Set<String> methods(String... beginnings) {
        return ROWS.keySet().stream()
                .filter(method -> Stream.of(beginnings).anyMatch(text -> method.startsWith(PACKAGE + text)))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Row row(String method, Role first, Role... others) {
        return new Row(PACKAGE + method, EnumSet.of(first, others));
    }

    /**
     * Whether a role may call a method.
     *
     * @param method the full name, such as {@code dbfs.v1.Names/Lookup}
     */
    public static boolean allows(Role caller, String method) {
        Set<Role> roles = method.startsWith(PACKAGE) ? ROWS.getOrDefault(method, Set.of()) : OTHER_SERVICES;
        return roles.contains(caller) || (caller.administers() && roles.contains(ADMIN));
    }

    /** Returns the full names of the system's own methods that a role may call. */
    public static Set<String> methodsOf(Role caller) {
        return ROWS.keySet().stream().filter(method -> allows(caller, method)).collect(Collectors.toUnmodifiableSet());
    }

    /** As {@link #allows(Role, String)}, for the holder of a certificate, who may be limited to an export. */
    public static boolean allows(PeerIdentity caller, String method) {
        return allows(caller.role(), method) && (!caller.isLimited() || LIMITED.contains(method));
    }

    /** Whether a local user without credentials may call a method. Unprivileged users reach only a gateway's services. */
    public static boolean allows(LocalUser caller, String method) {
        return caller.isPrivileged() || !method.startsWith(PACKAGE);
    }

    /** Whether somebody without a certificate may call a method: to get one. */
    public static boolean allowsAnybody(String method) {
        return method.equals(PACKAGE + "Security/Join") || method.equals(PACKAGE + "Security/Recertify");
    }

    /**
     * Whether a method's service finds out by itself who calls: clients of the file services may show a token instead of a
     * certificate.
     */
    public static boolean allowsTokens(String method) {
        return !method.startsWith(PACKAGE) && !method.startsWith("grpc.");
    }

    /** Whether a method's service asks who calls. */
    public static boolean needsCaller(String method) {
        return allowsTokens(method) || ASKING.contains(method);
    }

    /** Whether somebody without a certificate may call a method as long as the system allows plain connections. */
    public static boolean allowsPlain(String method) {
        return !ENCRYPTED.contains(method);
    }

    /** Whether a role may read and write chunks at a server. */
    public static boolean allowsChunks(Role caller) {
        return caller == MOUNT || caller == GATEWAY || caller == NODE;
    }

    /** Whether the holder of a certificate may read the metrics of a process: all but mounts that are limited to an export. */
    public static boolean allowsMetrics(PeerIdentity caller) {
        return !caller.isLimited();
    }

    /** Whether a role may send Raft messages to a replica of another: groups have processes of one role. */
    public static boolean allowsRaft(Role caller, Role replica) {
        return caller == replica && (caller == SUPERNODE || caller == NODE);
    }
}
