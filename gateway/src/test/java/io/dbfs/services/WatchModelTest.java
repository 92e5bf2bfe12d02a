package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.client.DbfsFileSystem;
import io.dbfs.client.MountConfig;
import io.dbfs.common.AttributeChange;
import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares a live and a replayed watch with random operations inside and outside the watched directory. Every name is used
 * once, so the last component of a path identifies it, however its ancestors are renamed.
 */
@Timeout(120)
final class WatchModelTest extends GatewaySystem {
    private static final int OPERATIONS = 300;
    private static final int WRITE_ONLY = 1;

    private final long seed = Seeds.ofRun();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final List<Node> nodes = new ArrayList<>();
    private final List<String> nameEvents = new ArrayList<>();
    private final List<FileEvent> fileEvents = new ArrayList<>();
    private int names;

    private record FileEvent(String type, Node node) {}

    private static final class Node {
        final InodeId inode;
        final boolean isDirectory;

        @Nullable
        Node parent;

        String name;

        Node(InodeId inode, boolean isDirectory, @Nullable Node parent, String name) {
            this.inode = inode;
            this.isDirectory = isDirectory;
            this.parent = parent;
            this.name = name;
        }

        boolean isBelow(Node ancestor) {
            return this == ancestor || (parent != null && parent.isBelow(ancestor));
        }

        String path() {
            return (parent == null ? "" : parent.path()) + "/" + name;
        }
    }

    @Test
    void liveAndReplayedFeedsMatchTheOperations() {
        try (DbfsFileSystem mount =
                DbfsFileSystem.connect(MountConfig.of(List.of(supernode), "test", "localhost", "test"))) {
            for (String name : List.of("in", "out")) {
                nodes.add(new Node(mkdir(mount, InodeId.ROOT, name), true, null, name));
            }
            mount.sync(Caller.ROOT);
            try (WatchFeed live = new WatchFeed(as(BOB), "/in", "").untilCurrent()) {
                String start = live.cursor();
                for (int i = 0; i < OPERATIONS; i++) {
                    operate(mount);
                }
                create(mount, nodes.get(0), false, "end");
                mount.sync(Caller.ROOT);
                update(as("0:0"), "/in/end", change -> change.setAppend(bytes("x")));

                verify(live.until("CREATED /in/end").until("WRITTEN /in/end").events);
                try (WatchFeed replay = new WatchFeed(as(BOB), "/in", start).untilCurrent()) {
                    verify(replay.events);
                    verifyCurrentPaths(replay.events);
                }
            }
        }
    }

    private void verify(List<String> events) {
        List<String> lastNames =
                events.stream().map(event -> event.replaceAll("/in\\S*/", "")).toList();
        assertEquals(
                nameEvents,
                lastNames.stream()
                        .filter(event -> event.matches("(CREATED|DELETED|MOVED) .*"))
                        .toList(),
                "seed " + seed);
        for (FileEvent event : fileEvents) {
            // A change is reported under the name that the file had when the event was sent.
            Set<String> aliases = aliases(event.node.name);
            assertTrue(
                    aliases.stream().anyMatch(name -> lastNames.contains(event.type + " " + name)),
                    () -> "seed " + seed + ": no " + event.type + " for " + event.node.path());
        }
    }

    private Set<String> aliases(String name) {
        Set<String> aliases = new HashSet<>(Set.of(name));
        for (int i = nameEvents.size() - 1; i >= 0; i--) {
            List<String> words = List.of(nameEvents.get(i).split(" "));
            if (words.size() == 3 && aliases.contains(words.get(2))) {
                aliases.add(words.get(1));
            }
        }
        return aliases;
    }

    private void verifyCurrentPaths(List<String> events) {
        for (Node node : nodes) {
            if (isWatched(node) && nameEvents.contains("CREATED " + node.name)) {
                assertTrue(events.contains("CREATED " + node.path()), () -> "seed " + seed + ": " + node.path());
            }
        }
    }

    private boolean isWatched(Node node) {
        return node.isBelow(nodes.get(0));
    }

    private Optional<Node> pick(Predicate<Node> condition) {
        List<Node> matching = nodes.stream().filter(condition).toList();
        return matching.isEmpty() ? Optional.empty() : Optional.of(matching.get(random.nextInt(matching.size())));
    }

    private void operate(FileSystem mount) {
        Node directory = pick(node -> node.isDirectory).orElseThrow();
        String name = "n" + names++;
        switch (random.nextInt(8)) {
            case 0, 1 -> create(mount, directory, random.nextBoolean(), name);
            case 2 ->
                pick(node -> !node.isDirectory).ifPresent(file -> {
                    mount.link(Caller.ROOT, file.inode, directory.inode, Name.of(name));
                    added(new Node(file.inode, false, directory, name));
                });
            case 3, 4 ->
                pick(node -> node.parent != null && !directory.isBelow(node))
                        .ifPresent(node -> move(mount, node, directory, name));
            case 5 ->
                pick(node -> node.parent != null && nodes.stream().noneMatch(child -> child.parent == node))
                        .ifPresent(node -> remove(mount, node));
            default -> pick(node -> !node.isDirectory).ifPresent(file -> change(mount, file.inode));
        }
    }

    private static InodeId mkdir(FileSystem mount, InodeId parent, String name) {
        return mount.makeDirectory(Caller.ROOT, parent, Name.of(name), 0755)
                .attributes()
                .inode();
    }

    private void create(FileSystem mount, Node parent, boolean isDirectory, String name) {
        if (isDirectory) {
            added(new Node(mkdir(mount, parent.inode, name), true, parent, name));
            return;
        }
        var file = mount.create(Caller.ROOT, parent.inode, Name.of(name), 0644, WRITE_ONLY);
        InodeId inode = file.entry().attributes().inode();
        mount.release(inode, file.opened().handle());
        added(new Node(inode, false, parent, name));
    }

    private void added(Node node) {
        nodes.add(node);
        if (isWatched(node)) {
            nameEvents.add("CREATED " + node.name);
        }
    }

    private static InodeId parentOf(Node node) {
        return Objects.requireNonNull(node.parent).inode;
    }

    private void move(FileSystem mount, Node node, Node directory, String name) {
        mount.rename(
                Caller.ROOT, parentOf(node), Name.of(node.name), directory.inode, Name.of(name), RenameMode.REPLACE);
        if (isWatched(node) && isWatched(directory)) {
            nameEvents.add("MOVED " + node.name + " " + name);
        } else if (isWatched(node)) {
            left(node);
        } else if (isWatched(directory)) {
            nameEvents.add("CREATED " + name);
        }
        node.parent = directory;
        node.name = name;
    }

    private void remove(FileSystem mount, Node node) {
        if (node.isDirectory) {
            mount.removeDirectory(Caller.ROOT, parentOf(node), Name.of(node.name));
        } else {
            mount.unlink(Caller.ROOT, parentOf(node), Name.of(node.name));
        }
        if (isWatched(node)) {
            left(node);
        }
        nodes.remove(node);
    }

    /** Changes to a file may be omitted once its name has left the tree. */
    private void left(Node node) {
        nameEvents.add("DELETED " + node.name);
        fileEvents.removeIf(event -> event.node.isBelow(node));
    }

    private void change(FileSystem mount, InodeId file) {
        boolean writes = random.nextBoolean();
        if (writes) {
            var handle = mount.open(Caller.ROOT, file, WRITE_ONLY).handle();
            mount.write(Caller.ROOT, file, handle, 0, ByteBuffer.allocate(10));
            mount.release(file, handle);
        } else {
            mount.setAttributes(Caller.ROOT, file, Optional.empty(), AttributeChange.NONE.withUid(names));
        }
        nodes.stream()
                .filter(node -> node.inode.equals(file) && isWatched(node))
                .forEach(node -> fileEvents.add(new FileEvent(writes ? "WRITTEN" : "ATTRIBUTES", node)));
    }
}
