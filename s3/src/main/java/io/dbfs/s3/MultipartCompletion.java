package io.dbfs.s3;

import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.s3.protocol.ChecksumAlgorithm;
import io.dbfs.s3.protocol.ContentHasher;
import io.dbfs.s3.protocol.RequestBody;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.S3Request;
import io.dbfs.s3.protocol.Validators;
import io.dbfs.s3.protocol.XmlElement;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.MultipartUpload;
import io.dbfs.s3.store.MultipartUpload.Part;
import io.dbfs.s3.store.WriteCondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** CompleteMultipartUpload: checks the client's list against the stored parts, and derives the object's ETag and checksum from theirs. */
record MultipartCompletion(S3Call call) {
    /** Amazon's minimum for all parts but the last. */
    private static final long PART_BYTES_MIN = 5 << 20;

    void complete() {
        // The checksum in the headers describes the object, not this request's body.
        call.withDocument(new RequestBody(call.signed(), Optional.empty()), "CompleteMultipartUpload", document -> {
            String id = call.request().parameter("uploadId").orElseThrow();
            S3ObjectRecord object =
                    MultipartUpload.completed(call.bucket(), call.key(), id).orElseGet(() -> assemble(document));
            S3Request request = call.request();
            XmlWriter result = new XmlWriter("CompleteMultipartUploadResult")
                    .add("Location", request.location())
                    .add("Bucket", request.bucket())
                    .add("Key", request.key())
                    .add("ETag", Validators.quote(object.getEtag()));
            new ChecksumFields(object).addForObject(result);
            call.reply().send(result);
        });
    }

    private S3ObjectRecord assemble(XmlElement document) {
        MultipartUpload upload = MultipartOperations.uploadOf(call);
        List<Part> parts = select(document.allowOnly("Part").children(), upload);
        S3ObjectRecord object =
                describe(upload, parts.stream().map(Part::record).toList());
        upload.complete(parts, object, WriteCondition.of(call.request()), call.reply()::keepAlive);
        return object;
    }

    private static List<Part> select(List<XmlElement> listed, MultipartUpload upload) {
        if (listed.isEmpty()) {
            throw XmlElement.malformed("the list of parts is empty");
        }
        List<Integer> numbers = listed.stream()
                .map(part -> MultipartOperations.partNumber(
                        part.require("PartNumber").text()))
                .toList();
        if (!Comparators.isInStrictOrder(numbers, Comparator.naturalOrder())) {
            throw new S3Exception(S3Error.INVALID_PART_ORDER, "the parts must be listed in ascending order");
        }
        Map<Integer, Part> stored = Maps.uniqueIndex(upload.parts(0, MultipartUpload.PARTS_MAX), Part::number);
        List<Part> parts = new ArrayList<>();
        for (int at = 0; at < listed.size(); at++) {
            Part part = stored.get(numbers.get(at));
            if (part == null || !matches(listed.get(at), part.record())) {
                throw new S3Exception(
                        S3Error.INVALID_PART,
                        "part " + numbers.get(at) + " was not uploaded, or has another ETag or checksum");
            }
            if (at < listed.size() - 1 && part.record().getSize() < PART_BYTES_MIN) {
                throw new S3Exception(
                        S3Error.ENTITY_TOO_SMALL,
                        "part " + part.number() + " is not the last, and has less than 5 MiB");
            }
            parts.add(part);
        }
        return parts;
    }

    private static boolean matches(XmlElement listed, S3ObjectRecord part) {
        return Validators.unquote(listed.require("ETag").text()).equals(part.getEtag())
                && listed.children().stream()
                        .filter(child -> child.name().startsWith("Checksum")
                                && !child.text().isEmpty())
                        .allMatch(checksum -> checksum.name().equals("Checksum" + part.getChecksumAlgorithm())
                                && checksum.text().equals(part.getChecksum()));
    }

    private S3ObjectRecord describe(MultipartUpload upload, List<S3ObjectRecord> parts) {
        long size = ObjectWrites.requireSize(
                parts.stream().mapToLong(S3ObjectRecord::getSize).sum());
        if (call.request()
                .header("x-amz-mp-object-size")
                .filter(sent -> !sent.equals(Long.toString(size)))
                .isPresent()) {
            throw new S3Exception(
                    S3Error.INVALID_REQUEST,
                    "the parts have " + size + " bytes, which differs from x-amz-mp-object-size");
        }
        S3ObjectRecord.Builder object = S3ObjectRecord.newBuilder()
                .setSize(size)
                .setEtag(ContentHasher.multipartEtag(parts))
                .addAllParts(PartLayout.of(parts));
        upload.checksum()
                .ifPresent(algorithm -> object.setChecksumAlgorithm(algorithm.name())
                        .setChecksum(
                                upload.record().getFullObjectChecksum()
                                        ? algorithm.ofWhole(parts)
                                        : algorithm.composite(parts)));
        ChecksumAlgorithm.sentWith(call.request())
                .ifPresent(sent -> requireChecksum(sent, upload, object.getChecksum(), parts.size()));
        return object.build();
    }

    private void requireChecksum(ChecksumAlgorithm sent, MultipartUpload upload, String computed, int parts) {
        if (!upload.checksum().equals(Optional.of(sent))) {
            throw new S3Exception(
                    S3Error.INVALID_REQUEST, "the upload was not created with the checksum algorithm " + sent);
        }
        String value = call.request().header(sent.header()).orElse("");
        // Clients send a composite checksum with or without the number of parts.
        if (!computed.equals(value) && !computed.equals(value + "-" + parts)) {
            throw new S3Exception(S3Error.BAD_DIGEST, "the parts do not match " + sent.header());
        }
    }
}
