package io.dbfs.admin.check;

import java.util.List;

/**
 * What {@code dbfs fsck} has looked at and found. The JSON format: fields may be added, but not changed or removed.
 *
 * @param found all inconsistencies; not all of them need to be listed
 * @param skipped the checks that could not be completed, each with its reason
 */
public record CheckResult(
        long names, long files, long found, List<Inconsistency> inconsistencies, List<String> skipped) {}
