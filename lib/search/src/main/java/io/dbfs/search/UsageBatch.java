package io.dbfs.search;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.dbfs.machine.KeySet;
import io.dbfs.machine.Transaction;
import io.dbfs.names.state.NamesTables.Pair;
import io.dbfs.names.state.QuotaTable;
import io.dbfs.proto.QuotaSubject;
import io.dbfs.proto.UsageRecord;
import io.dbfs.proto.UsageTotals;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Replaces records and corrects the totals by the differences, so that repeating a replacement is harmless. Differences are collected
 * for each directory and passed upwards once at the end, which keeps deep trees cheap. Used by one thread.
 *
 * <p>A record's parent must have a record, and the parents of a directory's new parent must be up to date. The caller therefore writes
 * directories from the root downwards, which also rules out cycles.
 */
final class UsageBatch {
    private static final UsageTotals NOTHING = UsageTotals.getDefaultInstance();
    private static final UsageTotals ONE_RECORD =
            UsageTotals.newBuilder().setRecords(1).build();

    private final Transaction state;
    private final Map<Long, UsageTotals> belowDirectories = new HashMap<>();
    private final Map<QuotaSubject, UsageTotals> ofOwners = new HashMap<>();
    private final Map<Long, Integer> depths = new HashMap<>();

    UsageBatch(Transaction state) {
        this.state = state;
    }

    Optional<UsageRecord> get(long inode) {
        return UsageTables.RECORDS.get(state, inode);
    }

    void put(long inode, UsageRecord record) {
        Optional<UsageRecord> before = get(inode);
        if (!before.equals(Optional.of(record))) {
            before.ifPresent(old -> count(inode, old, -1));
            count(inode, record, 1);
            UsageTables.RECORDS.put(state, inode, record);
        }
    }

    /** Removes a record. That of a directory stays, without being charged, until the records below it are gone too. */
    void remove(long inode) {
        get(inode).ifPresent(record -> {
            if (record.getDirectory()) {
                put(
                        inode,
                        record.toBuilder().setRemoved(true).setOwn(ONE_RECORD).build());
                belowDirectories.putIfAbsent(inode, NOTHING);
            } else {
                count(inode, record, -1);
                UsageTables.RECORDS.delete(state, inode);
            }
        });
    }

    private void count(long inode, UsageRecord record, int sign) {
        UsageTotals tree = record.getDirectory()
                ? UsageTables.add(record.getOwn(), 1, UsageTables.totals(state, QuotaTable.directory(inode)))
                : record.getOwn();
        if (record.getPart()) {
            tree = tree.toBuilder().clearFiles().clearOrphans().build();
        }
        if (record.getParent() != 0) {
            collect(belowDirectories, record.getParent(), sign, tree);
        }
        collect(ofOwners, QuotaTable.user(record.getUid()), sign, record.getOwn());
        collect(ofOwners, QuotaTable.group(record.getGid()), sign, record.getOwn());
        if (record.getDirectory()) {
            mark(UsageTables.SUBDIRECTORIES, new Pair(record.getParent(), inode), sign);
        } else if (record.getOwn().getFiles() + record.getOwn().getOthers() == 0) {
            mark(UsageTables.ORPHANS, inode, sign);
        }
        if (record.getUnsizedIn() != 0) {
            mark(UsageTables.UNSIZED, new Pair(record.getUnsizedIn(), inode), sign);
        }
    }

    private static <K> void collect(Map<K, UsageTotals> differences, K key, int sign, UsageTotals totals) {
        differences.put(key, UsageTables.add(differences.getOrDefault(key, NOTHING), sign, totals));
    }

    private <K> void mark(KeySet<K> set, K key, int sign) {
        if (sign > 0) {
            set.add(state, key);
        } else {
            set.remove(state, key);
        }
    }

    /** Adds the collected differences to the totals, from the deepest directory upwards. */
    void finish() {
        NavigableMap<Integer, Set<Long>> levels = new TreeMap<>();
        belowDirectories
                .keySet()
                .forEach(directory -> levels.computeIfAbsent(depth(directory), level -> new HashSet<>())
                        .add(directory));
        while (!levels.isEmpty()) {
            Map.Entry<Integer, Set<Long>> deepest = levels.pollLastEntry();
            for (long directory : deepest.getValue()) {
                long parent = passUp(directory);
                if (parent != 0) {
                    levels.computeIfAbsent(deepest.getKey() - 1, level -> new HashSet<>())
                            .add(parent);
                }
            }
        }
        ofOwners.forEach(this::change);
    }

    /** Returns the parent. */
    private long passUp(long directory) {
        UsageRecord record = get(directory).orElseThrow();
        UsageTotals difference = belowDirectories.getOrDefault(directory, NOTHING);
        UsageTotals totals = change(QuotaTable.directory(directory), difference);
        if (record.getParent() != 0) {
            collect(belowDirectories, record.getParent(), 1, difference);
        }
        if (record.getRemoved() && totals.getRecords() == 0) {
            count(directory, record, -1);
            UsageTables.RECORDS.delete(state, directory);
        }
        return record.getParent();
    }

    @CanIgnoreReturnValue
    private UsageTotals change(QuotaSubject subject, UsageTotals difference) {
        UsageTotals totals = UsageTables.add(UsageTables.totals(state, subject), 1, difference);
        if (difference.equals(NOTHING)) {
            return totals;
        }
        if (totals.equals(NOTHING)) {
            UsageTables.TOTALS.delete(state, UsageTables.key(subject));
        } else {
            UsageTables.TOTALS.put(state, UsageTables.key(subject), totals);
        }
        return totals;
    }

    private int depth(long directory) {
        Deque<Long> unknown = new ArrayDeque<>();
        long at = directory;
        for (; at != 0 && !depths.containsKey(at); at = get(at).orElseThrow().getParent()) {
            unknown.push(at);
        }
        int depth = depths.getOrDefault(at, 0);
        while (!unknown.isEmpty()) {
            depths.put(unknown.pop(), ++depth);
        }
        return depth;
    }
}
