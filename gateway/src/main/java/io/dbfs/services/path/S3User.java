package io.dbfs.services.path;

/**
 * The user of an S3 key.
 *
 * @param secret the secret access key, which must not be logged
 */
public record S3User(String name, ServiceUser ids, String secret) {
    @Override
    public String toString() {
        return name;
    }
}
