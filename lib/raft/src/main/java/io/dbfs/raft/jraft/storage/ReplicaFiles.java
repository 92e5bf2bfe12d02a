package io.dbfs.raft.jraft.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.dbfs.common.DurableFiles;
import io.dbfs.common.FileTrees;
import io.dbfs.machine.ReplicatedGroup.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A replica's directories: sets damaged ones aside, and persists the refill state. */
public final class ReplicaFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFiles.class);
    private static final String MEMBERS = "members";
    private static final String REFILLING = "refilling";
    private static final String DAMAGED = ".damaged-";
    /** The limit for each directory, so that repeated damage does not fill the disk. */
    private static final int SET_ASIDE_MAX = 2;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss").withZone(ZoneOffset.UTC);

    private final Path raft;
    private final Path state;
    private final InstantSource clock;

    public ReplicaFiles(Path raft, Path state, InstantSource clock) {
        this.raft = raft;
        this.state = state;
        this.clock = clock;
    }

    public static Path log(Path raft) {
        return raft.resolve("log");
    }

    public static Path vote(Path raft) {
        return raft.resolve("vote");
    }

    public static Path snapshot(Path raft) {
        return raft.resolve("snapshot");
    }

    Path state() {
        return state;
    }

    /** Whether this replica has lost its log and is not refilled yet. */
    public boolean isRefilling() {
        return Files.exists(raft.resolve(REFILLING));
    }

    /** Marks this replica durably as one that has lost its log. */
    public void beginRefill() throws IOException {
        write(REFILLING, List.of());
    }

    public void endRefill() throws IOException {
        Files.deleteIfExists(raft.resolve(REFILLING));
        DurableFiles.sync(raft);
    }

    /**
     * Renames log, snapshots and state, and returns the new names. The three belong together: snapshots share files with the
     * state, and the log continues them. The vote is kept if it is readable.
     *
     * @param vote whether the vote is unreadable, and renamed as well
     */
    public List<Path> setAside(boolean vote) throws IOException {
        String suffix = DAMAGED + TIME.format(clock.instant().truncatedTo(ChronoUnit.SECONDS));
        List<Path> moved = new ArrayList<>();
        for (Path directory : vote
                ? List.of(log(raft), snapshot(raft), state, vote(raft))
                : List.of(log(raft), snapshot(raft), state)) {
            if (Files.exists(directory)) {
                moved.add(setAside(directory, suffix));
            }
        }
        return moved;
    }

    /** The last members that this replica stored; empty if there are none. */
    public List<Member> members() throws IOException {
        Path path = raft.resolve(MEMBERS);
        if (Files.notExists(path)) {
            return List.of();
        }
        return Files.readAllLines(path).stream()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2)
                .map(words -> new Member(words[1], words[0].equals("voter")))
                .toList();
    }

    /** Stores the members. They are only needed to decide whether a refill is possible, so a failure is just logged. */
    public void storeMembers(List<Member> members) {
        try {
            if (!members.isEmpty() && !members.equals(members())) {
                write(
                        MEMBERS,
                        members.stream()
                                .map(member -> (member.votes() ? "voter " : "learner ") + member.raftAddress())
                                .toList());
            }
        } catch (IOException e) {
            LOG.warn("write {}: {}", raft.resolve(MEMBERS), e.toString());
        }
    }

    private void write(String name, List<String> lines) throws IOException {
        DurableFiles.createDirectories(raft);
        Path unfinished = raft.resolve(name + ".unfinished");
        Files.write(unfinished, lines, UTF_8);
        DurableFiles.sync(unfinished);
        Files.move(unfinished, raft.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(raft);
    }

    private static Path setAside(Path directory, String suffix) throws IOException {
        String name = directory.getFileName().toString();
        Path parent = directory.resolveSibling(".").normalize();
        List<Path> earlier;
        try (Stream<Path> siblings = Files.list(parent)) {
            earlier = siblings.filter(path -> path.getFileName().toString().startsWith(name + DAMAGED))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
        for (Path old : earlier.subList(Math.min(SET_ASIDE_MAX - 1, earlier.size()), earlier.size())) {
            FileTrees.delete(old);
        }
        Path target = directory.resolveSibling(name + suffix);
        for (int again = 2; Files.exists(target); again++) {
            target = directory.resolveSibling(name + suffix + "-" + again);
        }
        Files.move(directory, target, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(parent);
        return target;
    }
}
