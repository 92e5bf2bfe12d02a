package io.dbfs.s3;

import io.dbfs.s3.protocol.RequestBody;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.XmlElement;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.Bucket;
import io.dbfs.s3.store.ObjectPermissions;
import io.dbfs.s3.store.StoredObject;
import io.dbfs.services.path.Permissions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Shows POSIX permissions as the ACL of a bucket or object. The only supported change is to make it private. */
record AclOperations(S3Call call) {
    private static final String GROUPS = "http://acs.amazonaws.com/groups/global/";

    /** @param grantee a UID, "group:GID", or the URI of one of Amazon's groups */
    private record Grant(String grantee, String permission) {}

    void getOfBucket() {
        Bucket bucket = call.bucket();
        bucket.requireSearchable();
        send(bucket.permissions());
    }

    void putOfBucket() {
        Bucket bucket = call.bucket();
        bucket.requireSearchable();
        put(bucket.permissions(), bucket::makePrivate);
    }

    void getOfObject() {
        try (StoredObject object = StoredObject.open(call.bucket(), call.key())) {
            send(object.permissions());
        }
    }

    void putOfObject() {
        try (StoredObject object = StoredObject.open(call.bucket(), call.key())) {
            put(object.permissions(), object::makePrivate);
        }
    }

    private static Grant ownerOf(ObjectPermissions permissions) {
        return new Grant(Integer.toUnsignedString(permissions.uid()), "FULL_CONTROL");
    }

    private Set<Grant> grants(ObjectPermissions permissions) {
        Set<Grant> grants = new LinkedHashSet<>(List.of(ownerOf(permissions)));
        if (call.request().isFromS3cmd()) {
            // For "setacl --acl-private", s3cmd removes only this grant, and sends nothing if it is absent.
            add(grants, GROUPS + "AllUsers", permissions.isPrivate() ? 0 : Permissions.READ);
            return grants;
        }
        ObjectPermissions bucket = call.bucket().permissions();
        if (!bucket.isPrivate() || bucket.uid() != permissions.uid()) {
            int others = permissions.others();
            permissions.users().forEach((uid, bits) -> add(grants, Integer.toUnsignedString(uid), bits));
            permissions
                    .groups()
                    .forEach((gid, bits) -> add(grants, "group:" + Integer.toUnsignedString(gid), bits & ~others));
            add(grants, GROUPS + "AuthenticatedUsers", others);
        }
        return grants;
    }

    private static void add(Set<Grant> grants, String grantee, int bits) {
        if ((bits & Permissions.READ) != 0) {
            grants.add(new Grant(grantee, "READ"));
        }
        if ((bits & Permissions.WRITE) != 0) {
            grants.add(new Grant(grantee, "WRITE"));
        }
    }

    private void send(ObjectPermissions permissions) {
        XmlWriter result = new XmlWriter("AccessControlPolicy")
                .addUser("Owner", permissions.uid())
                .open("AccessControlList");
        for (Grant grant : grants(permissions)) {
            result.open("Grant");
            if (grant.grantee.startsWith(GROUPS)) {
                result.openTyped("Grantee", "Group").add("URI", grant.grantee);
            } else {
                result.openTyped("Grantee", "CanonicalUser")
                        .add("ID", grant.grantee)
                        .add("DisplayName", grant.grantee);
            }
            result.close().add("Permission", grant.permission).close();
        }
        call.reply().send(result);
    }

    private void put(ObjectPermissions current, Runnable makePrivate) {
        RequestBody body = RequestBody.of(call.signed());
        if (call.request().header("x-amz-acl").isEmpty()) {
            call.withDocument(body, "AccessControlPolicy", policy -> {
                Set<Grant> wanted = policy
                        .allowOnly("Owner", "AccessControlList")
                        .require("AccessControlList")
                        .allowOnly("Grant")
                        .children()
                        .stream()
                        .map(AclOperations::parse)
                        .collect(Collectors.toSet());
                if (Set.of(ownerOf(current)).containsAll(wanted)) {
                    makePrivate.run();
                } else if (!wanted.equals(grants(current))) {
                    throw unsupported();
                }
            });
        } else if (body.length() > 0) {
            throw new S3Exception(S3Error.INVALID_REQUEST, "x-amz-acl cannot be combined with an ACL in the body");
        } else if (call.isPrivate()) {
            makePrivate.run();
        } else {
            throw unsupported();
        }
    }

    private static Grant parse(XmlElement grant) {
        XmlElement grantee = grant.require("Grantee");
        return new Grant(
                grantee.findText("ID").or(() -> grantee.findText("URI")).orElseThrow(AclOperations::unsupported),
                grant.require("Permission").text());
    }

    private static S3Exception unsupported() {
        return S3Exception.notImplemented("setting an ACL other than private; use chmod or setfacl on a mount");
    }
}
