package io.dbfs.s3;

import io.dbfs.common.FsException;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.XmlElement;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.ObjectKey;
import io.dbfs.s3.store.ObjectRemoval;
import io.dbfs.s3.store.WriteCondition;
import java.util.List;
import java.util.Optional;

/** DeleteObject and DeleteObjects. */
record ObjectDeletions(S3Call call) {
    private static final int KEYS_MAX = 1000;

    void deleteOne() {
        new ObjectRemoval(call.bucket()).delete(call.key(), WriteCondition.of(call.request()));
        call.reply().status(S3Call.NO_CONTENT);
    }

    void deleteMany() {
        ObjectRemoval removal = new ObjectRemoval(call.bucket());
        call.withDocument("Delete", document -> {
            List<XmlElement> objects = document.allowOnly("Object", "Quiet").all("Object");
            if (objects.isEmpty() || objects.size() > KEYS_MAX) {
                throw XmlElement.malformed("objects: " + objects.size() + " (expected: 1 to " + KEYS_MAX + ")");
            }
            // A malformed request must not be carried out in part.
            List<String> keys = objects.stream()
                    .map(object -> object.allowOnly("Key", "VersionId", "ETag")
                            .require("Key")
                            .text())
                    .toList();
            boolean isQuiet =
                    document.findText("Quiet").filter("true"::equalsIgnoreCase).isPresent();
            XmlWriter result = new XmlWriter("DeleteResult");
            for (int at = 0; at < keys.size(); at++) {
                String key = keys.get(at);
                Optional<S3Exception> failure = tryDelete(removal, key, objects.get(at));
                if (failure.isPresent()) {
                    result.open("Error")
                            .add("Key", key)
                            .add("Code", failure.get().error().code())
                            .add("Message", failure.get().explanation())
                            .close();
                } else if (!isQuiet) {
                    result.open("Deleted").add("Key", key);
                    objects.get(at).findText("VersionId").ifPresent(version -> result.add("VersionId", version));
                    result.close();
                }
                call.reply().keepAlive();
            }
            call.reply().send(result);
        });
    }

    private static Optional<S3Exception> tryDelete(ObjectRemoval removal, String key, XmlElement object) {
        try {
            String version = object.findText("VersionId").orElse("null");
            if (!version.equals("null")) {
                return Optional.of(S3Exception.unknownVersion(version));
            }
            removal.delete(ObjectKey.parse(key), new WriteCondition(/* mustBeNew= */ false, object.findText("ETag")));
            return Optional.empty();
        } catch (S3Exception e) {
            return Optional.of(e);
        } catch (FsException e) {
            S3Exception failure = S3Exception.of(e);
            // During an outage, each of the other keys would wait for the same timeout.
            if (failure.error() == S3Error.SERVICE_UNAVAILABLE) {
                throw failure;
            }
            return Optional.of(failure);
        }
    }
}
