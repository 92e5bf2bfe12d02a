package io.dbfs.s3;

import io.dbfs.common.Errno;
import io.dbfs.common.buffer.HeapBudget;
import io.dbfs.s3.protocol.S3Action;

/** Runs the operation of a request. */
final class S3Operations {
    /** The buffer of a body, with the headers and metadata. */
    private static final HeapBudget.Use REQUEST = new HeapBudget.Use("S3 request", 384 << 10, Errno.EAGAIN);
    /** Entries of several directories, and the document in two forms. */
    private static final HeapBudget.Use LISTING = new HeapBudget.Use("S3 listing", 4 << 20, Errno.EAGAIN);

    private S3Operations() {}

    /** Blocks until the reply has been sent or has no body. Expected failures are S3Exception and FsException. */
    static void run(S3Action action, S3Call call) {
        ServerSideEncryption.confirm(call);
        call.request().parameter("versionId").ifPresent(version -> call.reply().header("x-amz-version-id", version));
        call.reserving(REQUEST, operation(action, call));
    }

    private static Runnable operation(S3Action action, S3Call call) {
        return switch (action) {
            case LIST_BUCKETS -> listing(call, new BucketOperations(call)::list);
            case CREATE_BUCKET -> new BucketOperations(call)::create;
            case HEAD_BUCKET -> new BucketOperations(call)::head;
            case GET_BUCKET_LOCATION -> new BucketOperations(call)::location;
            case GET_BUCKET_VERSIONING -> new BucketOperations(call)::versioning;
            case DELETE_BUCKET -> new BucketOperations(call)::delete;
            case GET_BUCKET_LIFECYCLE -> new LifecycleOperations(call)::get;
            case PUT_BUCKET_LIFECYCLE -> new LifecycleOperations(call)::put;
            case DELETE_BUCKET_LIFECYCLE -> new LifecycleOperations(call)::delete;
            case GET_BUCKET_ACL -> new AclOperations(call)::getOfBucket;
            case PUT_BUCKET_ACL -> new AclOperations(call)::putOfBucket;
            case GET_BUCKET_CORS -> new CorsOperations(call)::get;
            case PUT_BUCKET_CORS -> new CorsOperations(call)::put;
            case DELETE_BUCKET_CORS -> new CorsOperations(call)::delete;
            case LIST_OBJECT_VERSIONS -> listing(call, new ObjectListings(call)::listObjectVersions);
            case LIST_OBJECTS -> listing(call, new ObjectListings(call)::listVersion1);
            case LIST_OBJECTS_V2 -> listing(call, new ObjectListings(call)::listVersion2);
            case GET_OBJECT -> new ObjectReads(call)::get;
            case HEAD_OBJECT -> new ObjectReads(call)::head;
            case PUT_OBJECT -> new ObjectWrites(call)::put;
            case COPY_OBJECT -> new ObjectWrites(call)::copy;
            case DELETE_OBJECT -> new ObjectDeletions(call)::deleteOne;
            case DELETE_OBJECTS -> new ObjectDeletions(call)::deleteMany;
            case GET_OBJECT_ACL -> new AclOperations(call)::getOfObject;
            case PUT_OBJECT_ACL -> new AclOperations(call)::putOfObject;
            case GET_OBJECT_ATTRIBUTES -> new ObjectAttributeReads(call)::get;
            case GET_OBJECT_TAGGING -> new TagOperations(call)::get;
            case PUT_OBJECT_TAGGING -> new TagOperations(call)::put;
            case DELETE_OBJECT_TAGGING -> new TagOperations(call)::delete;
            case CREATE_MULTIPART_UPLOAD -> new MultipartOperations(call)::create;
            case UPLOAD_PART -> new MultipartOperations(call)::uploadPart;
            case UPLOAD_PART_COPY -> new MultipartOperations(call)::copyPart;
            case ABORT_MULTIPART_UPLOAD -> listing(call, new MultipartOperations(call)::abort);
            case COMPLETE_MULTIPART_UPLOAD -> listing(call, new MultipartCompletion(call)::complete);
            case LIST_PARTS -> listing(call, new MultipartListings(call)::listParts);
            case LIST_MULTIPART_UPLOADS -> listing(call, new MultipartListings(call)::listUploads);
        };
    }

    private static Runnable listing(S3Call call, Runnable operation) {
        return () -> call.reserving(LISTING, operation);
    }
}
