package io.dbfs.cluster.contents;

import io.dbfs.proto.FileAttributes;

/**
 * Tracks up to which version a file's contents are durable, as reported by its writers, so that an fsync with nothing to do
 * returns at once.
 */
final class Durability {
    private Durability() {}

    /** Everything up to {@code version} is durable. */
    static void reached(FileAttributes.Builder attributes, long version) {
        if (attributes.getUnsyncedVersion() <= version) {
            attributes.clearUnsyncedVersion();
        }
    }

    /** The current version refers to chunks that may not be durable. */
    static void pending(FileAttributes.Builder attributes) {
        attributes.setUnsyncedVersion(attributes.getVersion());
    }
}
