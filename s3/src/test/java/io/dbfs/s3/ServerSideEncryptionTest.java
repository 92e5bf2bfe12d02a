package io.dbfs.s3;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.dbfs.common.security.Role;
import io.dbfs.proto.DirectoryProtection;
import io.dbfs.proto.DirectoryStatus;
import io.dbfs.proto.EnableEncryptionRequest;
import io.dbfs.proto.EncryptionGrpc;
import io.dbfs.proto.ReportDirectoryRequest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Uses its own system, because encryption cannot be disabled again. */
final class ServerSideEncryptionTest extends BucketFixture {
    ServerSideEncryptionTest() {
        super(new S3System("main"));
    }

    @Test
    void aes256IsAcceptedOnceEveryServerIsEncrypted() throws IOException {
        assertRefused();
        report(DirectoryProtection.DIRECTORY_PLAIN);
        system.admin.call(
                EncryptionGrpc.getEnableEncryptionMethod(),
                EnableEncryptionRequest.newBuilder()
                        .setRecoveryKey(ByteString.copyFrom(random(32)))
                        .build());
        assertRefused();

        report(DirectoryProtection.DIRECTORY_ON_ENCRYPTED_DEVICE);
        assertEquals("AES256", putEncrypted());
        assertEquals("AES256", head("k").serverSideEncryptionAsString());
        assertEquals(
                "AES256",
                s3.createMultipartUpload(
                                request -> request.bucket(bucket).key("k").serverSideEncryption("AES256"))
                        .serverSideEncryptionAsString());
    }

    private void report(DirectoryProtection protection) throws IOException {
        system.supernodeAs(Role.NODE)
                .call(
                        EncryptionGrpc.getReportDirectoryMethod(),
                        ReportDirectoryRequest.newBuilder()
                                .setDirectory(DirectoryStatus.newBuilder()
                                        .setMember("node main/one")
                                        .setProtection(protection))
                                .build());
    }

    private String putEncrypted() {
        return s3.putObject(
                        request -> request.bucket(bucket).key("k").serverSideEncryption("AES256"),
                        RequestBody.fromString("text"))
                .serverSideEncryptionAsString();
    }

    private void assertRefused() {
        S3Exception refusal = assertThrows(S3Exception.class, this::putEncrypted);
        assertTrue(refusal.awsErrorDetails().errorMessage().contains("dbfs encryption enable"), refusal::toString);
        assertTrue(refusal.awsErrorDetails().errorMessage().contains("dbfs up DIR --encrypt"), refusal::toString);
        assertEquals(List.of(), tree());
    }
}
