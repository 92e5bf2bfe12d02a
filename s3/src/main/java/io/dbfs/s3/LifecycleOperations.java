package io.dbfs.s3;

import io.dbfs.proto.S3LifecycleRecord;
import io.dbfs.s3.protocol.Numbers;
import io.dbfs.s3.protocol.S3Error;
import io.dbfs.s3.protocol.S3Exception;
import io.dbfs.s3.protocol.XmlElement;
import io.dbfs.s3.protocol.XmlWriter;
import io.dbfs.s3.store.BucketLifecycle;
import java.util.HashSet;
import java.util.Set;

/** Reads and changes the rules for expiry by age. A filter or action that would not be applied is refused. */
record LifecycleOperations(S3Call call) {
    /** The rules must fit into one extended attribute. */
    private static final int RULES_BYTES_MAX = 32 << 10;

    private static final int DAYS_MAX = 100_000;
    private static final int ID_LENGTH_MAX = 255;
    private static final String ABORT = "AbortIncompleteMultipartUpload";

    void get() {
        S3LifecycleRecord rules = new BucketLifecycle(call.bucket())
                .get()
                .orElseThrow(() ->
                        new S3Exception(S3Error.NO_SUCH_LIFECYCLE_CONFIGURATION, "the bucket has no lifecycle rules"));
        XmlWriter result = new XmlWriter("LifecycleConfiguration");
        for (S3LifecycleRecord.Rule rule : rules.getRulesList()) {
            result.open("Rule").add("ID", rule.getId());
            if (rule.getWithoutFilter()) {
                result.add("Prefix", rule.getPrefix());
            } else {
                result.open("Filter").add("Prefix", rule.getPrefix()).close();
            }
            result.add("Status", rule.getEnabled() ? "Enabled" : "Disabled");
            if (rule.getExpirationDays() > 0) {
                result.open("Expiration").add("Days", rule.getExpirationDays()).close();
            }
            if (rule.getAbortDays() > 0) {
                result.open(ABORT)
                        .add("DaysAfterInitiation", rule.getAbortDays())
                        .close();
            }
            result.close();
        }
        call.reply().send(result);
    }

    void put() {
        BucketLifecycle lifecycle = new BucketLifecycle(call.bucket());
        call.withDocument("LifecycleConfiguration", configuration -> {
            S3LifecycleRecord rules = S3LifecycleRecord.newBuilder()
                    .setUser(call.signed().user().name())
                    .addAllRules(configuration.allowOnly("Rule").children().stream()
                            .map(LifecycleOperations::rule)
                            .toList())
                    .build();
            if (rules.getRulesCount() == 0 || rules.getSerializedSize() > RULES_BYTES_MAX) {
                throw XmlElement.malformed(
                        "expected: at least one rule, and at most " + RULES_BYTES_MAX + " bytes of IDs and prefixes");
            }
            requireValidIds(rules);
            lifecycle.put(rules);
        });
    }

    private static void requireValidIds(S3LifecycleRecord rules) {
        Set<String> ids = new HashSet<>();
        for (S3LifecycleRecord.Rule rule : rules.getRulesList()) {
            String id = rule.getId();
            if (id.length() > ID_LENGTH_MAX || (!id.isEmpty() && !ids.add(id))) {
                throw S3Exception.invalid("ID", id, "a unique name of at most " + ID_LENGTH_MAX + " characters");
            }
        }
    }

    private static S3LifecycleRecord.Rule rule(XmlElement rule) {
        rule.allowOnly("ID", "Status", "Prefix", "Filter", "Expiration", ABORT);
        String status = rule.require("Status").text();
        if (!status.equals("Enabled") && !status.equals("Disabled")) {
            throw XmlElement.malformed("Status: " + status + " (expected: Enabled or Disabled)");
        }
        if (rule.find("Prefix").isPresent() && rule.find("Filter").isPresent()) {
            throw XmlElement.malformed("a rule has both Prefix and Filter");
        }
        if (rule.find("Expiration").isEmpty() && rule.find(ABORT).isEmpty()) {
            throw XmlElement.malformed("a rule has neither Expiration nor " + ABORT);
        }
        return S3LifecycleRecord.Rule.newBuilder()
                .setId(rule.findText("ID").orElse(""))
                .setEnabled(status.equals("Enabled"))
                .setWithoutFilter(rule.find("Prefix").isPresent())
                .setPrefix(rule.find("Filter")
                        .map(filter -> filter.allowOnly("Prefix"))
                        .orElse(rule)
                        .findText("Prefix")
                        .orElse(""))
                .setExpirationDays(days(rule, "Expiration", "Days"))
                .setAbortDays(days(rule, ABORT, "DaysAfterInitiation"))
                .build();
    }

    private static int days(XmlElement rule, String action, String name) {
        return rule.find(action)
                .map(found -> (int)
                        Numbers.parse(name, found.allowOnly(name).require(name).text(), 1, DAYS_MAX))
                .orElse(0);
    }

    void delete() {
        new BucketLifecycle(call.bucket()).delete();
        call.reply().status(S3Call.NO_CONTENT);
    }
}
