package io.dbfs.s3.store;

import java.util.Optional;

/**
 * Selects a page of a listing.
 *
 * @param delimiter empty for none
 * @param after the key or common prefix after which the page starts; empty for the beginning
 */
public record KeyQuery(String prefix, String delimiter, String after, int limit) {
    /** Returns the common prefix that stands for a key, if the key has the delimiter after the prefix. */
    public Optional<String> commonPrefix(String key) {
        int at = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
        return at < 0 ? Optional.empty() : Optional.of(key.substring(0, at + delimiter.length()));
    }
}
