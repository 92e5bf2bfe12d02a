package io.dbfs.machine;

import io.dbfs.proto.Change;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The changes of a command, as an overlay on the state before it. Reads see them. They take effect together, or not at all. Used by
 * one thread.
 */
public final class Transaction implements StateReader {
    private final StateReader base;
    private final ApplyContext at;
    /** Keys written here; empty: deleted. */
    private final NavigableMap<byte[], Optional<byte[]>> changed = new TreeMap<>(Arrays::compareUnsigned);
    /** Prefixes whose keys in {@link #base} are deleted. */
    private final List<byte[]> deletedPrefixes = new ArrayList<>(0);
    /** The events for the group's change log. */
    private final List<Change> published = new ArrayList<>(1);

    /** @param base the state before the command: a view, or the transaction of the commands before it */
    public Transaction(StateReader base, ApplyContext at) {
        this.base = base;
        this.at = at;
    }

    /** Position and time of the command. */
    public ApplyContext at() {
        return at;
    }

    @Override
    public Optional<byte[]> get(byte[] key) {
        Optional<byte[]> own = changed.get(key);
        if (own != null) {
            return own;
        }
        return isDeleted(key) ? Optional.empty() : base.get(key);
    }

    /** Sets a key's value. The arrays must not change afterwards. */
    public void put(byte[] key, byte[] value) {
        changed.put(key, Optional.of(value));
    }

    /** Deletes a key if it exists. The array must not change afterwards. */
    public void delete(byte[] key) {
        changed.put(key, Optional.empty());
    }

    /** Deletes every key that begins with {@code prefix}. The array must not change afterwards. */
    public void deletePrefix(byte[] prefix) {
        changedFrom(prefix, prefix).clear();
        deletedPrefixes.add(prefix);
    }

    /** Adds to the group's change log, from {@link FeatureLevel#LOCAL_DECISIONS} on. The time is set here. */
    public void publish(Change.Builder change) {
        if (at.level() >= FeatureLevel.LOCAL_DECISIONS) {
            published.add(change.setTimeNanos(at.timeNanos()).build());
        }
    }

    /** Returns the published events, in order. */
    public List<Change> published() {
        return published;
    }

    /** Returns the state without the changes of this transaction. */
    public StateReader before() {
        return base;
    }

    /** Whether this transaction has written a key, or deleted a prefix, that a filter accepts. */
    public boolean changesAny(Predicate<byte[]> filter) {
        for (byte[] key : changed.keySet()) {
            if (filter.test(key)) {
                return true;
            }
        }
        return !deletedPrefixes.isEmpty() && deletedPrefixes.stream().anyMatch(filter);
    }

    /** Returns the written and deleted keys that a filter accepts, in order. Deleted prefixes that it accepts are expanded. */
    public NavigableSet<byte[]> changedKeys(Predicate<byte[]> filter) {
        NavigableSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
        changed.keySet().stream().filter(filter).forEach(keys::add);
        deletedPrefixes.stream()
                .filter(filter)
                .forEach(prefix -> base.scan(prefix, prefix, (key, value) -> {
                    keys.add(key);
                    return true;
                }));
        return keys;
    }

    /** Forgets all changes. */
    public void discard() {
        published.clear();
        changed.clear();
        deletedPrefixes.clear();
    }

    @Override
    public void scan(byte[] prefix, byte[] from, Visitor visitor) {
        OverlayScan merge = new OverlayScan(changedFrom(prefix, from).entrySet().iterator(), visitor);
        base.scan(prefix, from, (key, value) -> isDeleted(key) || merge.visit(key, value));
        merge.finish();
    }

    /** All changes, in an order in which they may be applied one after the other. */
    public List<Mutation> mutations() {
        List<Mutation> all = new ArrayList<>(deletedPrefixes.size() + changed.size());
        deletedPrefixes.forEach(prefix -> all.add(new Mutation.DeletePrefix(prefix)));
        changed.forEach((key, value) ->
                all.add(value.isPresent() ? new Mutation.Put(key, value.get()) : new Mutation.Delete(key)));
        return all;
    }

    /** Makes the changes of this transaction part of another one, which is its base. */
    public void mergeInto(Transaction outer) {
        deletedPrefixes.forEach(outer::deletePrefix);
        outer.changed.putAll(changed);
        outer.published.addAll(published);
    }

    private boolean isDeleted(byte[] key) {
        for (byte[] prefix : deletedPrefixes) {
            if (KeyPrefix.begins(key, prefix)) {
                return true;
            }
        }
        return false;
    }

    private NavigableMap<byte[], Optional<byte[]>> changedFrom(byte[] prefix, byte[] from) {
        byte[] end = KeyPrefix.end(prefix);
        return end == null ? changed.tailMap(from, true) : changed.subMap(from, true, end, false);
    }
}
