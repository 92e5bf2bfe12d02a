package io.dbfs.admin.tree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Accumulates the usage of a directory tree. Not thread-safe. */
final class DirectoryUsage {
    private final String path;
    private final @Nullable DirectoryUsage parent;
    private final int depth;
    private final List<DirectoryUsage> children = new ArrayList<>();
    private long files;
    private long directories;
    private long others;
    private long bytes;
    private long allocatedBytes;

    private DirectoryUsage(String path, @Nullable DirectoryUsage parent, int depth) {
        this.path = path;
        this.parent = parent;
        this.depth = depth;
    }

    static DirectoryUsage top(String path) {
        return new DirectoryUsage(path, null, 0);
    }

    DirectoryUsage child(String name) {
        DirectoryUsage child =
                new DirectoryUsage(path.endsWith("/") ? path + name : path + "/" + name, this, depth + 1);
        children.add(child);
        return child;
    }

    int depth() {
        return depth;
    }

    void addDirectory() {
        for (DirectoryUsage at = this; at != null; at = at.parent) {
            at.directories++;
        }
    }

    /** Adds a symbolic link, device, socket or pipe. */
    void addOther() {
        for (DirectoryUsage at = this; at != null; at = at.parent) {
            at.others++;
        }
    }

    /** @param allocated bytes that are not holes */
    void addFile(long size, long allocated) {
        for (DirectoryUsage at = this; at != null; at = at.parent) {
            at.files++;
            at.bytes += size;
            at.allocatedBytes += allocated;
        }
    }

    /** This directory, then those in it, the largest first. */
    List<UsageRow> rows() {
        List<UsageRow> rows = new ArrayList<>();
        addRows(rows);
        return rows;
    }

    private void addRows(List<UsageRow> rows) {
        rows.add(new UsageRow(path, files, directories, others, bytes, allocatedBytes));
        children.sort(Comparator.comparingLong((DirectoryUsage child) -> child.bytes)
                .reversed()
                .thenComparing(child -> child.path));
        children.forEach(child -> child.addRows(rows));
    }
}
