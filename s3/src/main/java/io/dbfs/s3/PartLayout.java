package io.dbfs.s3;

import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.proto.S3ObjectRecord.PartRun;
import io.dbfs.s3.protocol.ByteRange;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import java.util.ArrayList;
import java.util.List;

/** Remembers where the parts of an object are, so that clients can download it by part number. */
final class PartLayout {
    /** Clients send parts of one size, except for the last. The limit keeps the records small, because listings read them. */
    private static final int RUNS_MAX = 32;

    private PartLayout() {}

    /** Returns the sizes of parts as runs, or nothing if there are too many runs. */
    static List<PartRun> of(List<S3ObjectRecord> parts) {
        List<PartRun> runs = new ArrayList<>();
        for (int first = 0, end = 0; first < parts.size(); first = end) {
            long bytes = parts.get(first).getSize();
            while (end < parts.size() && parts.get(end).getSize() == bytes) {
                end++;
            }
            runs.add(PartRun.newBuilder().setCount(end - first).setBytes(bytes).build());
        }
        return runs.size() <= RUNS_MAX ? runs : List.of();
    }

    /** Returns 0 for an object that was not uploaded in parts. */
    static int count(S3ObjectRecord object) {
        return object.getPartsList().stream().mapToInt(PartRun::getCount).sum();
    }

    /** Returns the bytes of a part. An object that was not uploaded in parts is its own first part. */
    static ByteRange range(S3ObjectRecord object, int number) {
        if (object.getPartsCount() == 0 && !object.getUploadId().isEmpty()) {
            throw S3Exception.notImplemented(
                    "partNumber for an object with parts of more than " + RUNS_MAX + " sizes; use Range");
        }
        if (object.getPartsCount() == 0 && number == 1) {
            return new ByteRange(0, object.getSize());
        }
        long offset = 0;
        int before = number - 1;
        for (PartRun run : object.getPartsList()) {
            if (before < run.getCount()) {
                return new ByteRange(offset + before * run.getBytes(), run.getBytes());
            }
            before -= run.getCount();
            offset += run.getCount() * run.getBytes();
        }
        throw new S3Exception(S3Error.INVALID_PART_NUMBER, "the object has no part " + number);
    }
}
