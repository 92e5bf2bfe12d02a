package io.dbfs.s3;

import io.dbfs.proto.S3ObjectRecord;
import io.dbfs.s3.protocol.ChecksumAlgorithm;
import io.dbfs.s3.protocol.S3Reply;
import io.dbfs.s3.protocol.XmlWriter;
import java.util.Optional;

/** Reports the checksum of an object or part, if it has one. */
record ChecksumFields(S3ObjectRecord record) {
    static final String TYPE_HEADER = "x-amz-checksum-type";
    static final String FULL_OBJECT = "FULL_OBJECT";
    static final String COMPOSITE = "COMPOSITE";

    Optional<ChecksumAlgorithm> algorithm() {
        return record.getChecksum().isEmpty()
                ? Optional.empty()
                : Optional.of(ChecksumAlgorithm.named(record.getChecksumAlgorithm()));
    }

    private String type() {
        return record.getChecksum().contains("-") ? COMPOSITE : FULL_OBJECT;
    }

    void sendForPart(S3Reply reply) {
        algorithm().ifPresent(algorithm -> reply.header(algorithm.header(), record.getChecksum()));
    }

    void sendForObject(S3Reply reply) {
        sendForPart(reply);
        algorithm().ifPresent(algorithm -> reply.header(TYPE_HEADER, type()));
    }

    void addForPart(XmlWriter result) {
        algorithm().ifPresent(algorithm -> result.add(algorithm.element(), record.getChecksum()));
    }

    void addForObject(XmlWriter result) {
        addForPart(result);
        algorithm().ifPresent(algorithm -> result.add("ChecksumType", type()));
    }

    /** GetObjectAttributes reports a composite checksum without the number of parts. */
    void addAsAttribute(XmlWriter result) {
        algorithm()
                .ifPresent(algorithm -> result.open("Checksum")
                        .add(algorithm.element(), record.getChecksum().replaceFirst("-[0-9]+$", ""))
                        .add("ChecksumType", type())
                        .close());
    }
}
