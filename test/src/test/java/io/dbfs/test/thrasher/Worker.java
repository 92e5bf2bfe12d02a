package io.dbfs.test.thrasher;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Changes one workspace during one round, through both mounts and the gateway, one call at a time. It stops at the first
 * error or possible loss of data, because the model no longer knows the exact state until the next check.
 */
final class Worker {
    private static final int DIRECTORIES = 3;
    private static final int FILES_PER_DIRECTORY = 6;
    private static final int LABEL_REPEATS = 16;
    private static final int INLINE_BYTES_MAX = 32 << 10;

    private final Thrasher run;
    private final Round round;
    private final Workspace model;
    private final Program program;
    private final Dice dice;
    private final Gateway gateway;
    private ClientMount mount;
    private boolean usesGateway;
    private OptionalLong writtenFile = OptionalLong.empty();

    private enum Step {
        EDIT(12),
        UNPACK(1),
        READ(4),
        LINK(1),
        RENAME(2),
        DELETE(2),
        DIRECTORY(1),
        SYNC(1),
        OTHER_MOUNT(1),
        UPLOAD(1),
        S3_UPLOAD(1),
        DOWNLOAD(1),
        RESTORE(1);

        private final int weight;

        Step(int weight) {
            this.weight = weight;
        }
    }

    private static final List<Step> STEPS = Stream.of(Step.values())
            .flatMap(step -> Collections.nCopies(step.weight, step).stream())
            .toList();

    Worker(Thrasher run, Round round, Workspace model, Program program, Dice dice) {
        this.run = run;
        this.round = round;
        this.model = model;
        this.program = program;
        this.dice = dice;
        gateway = run.clients().gateway();
        mount = dice.oneOf(run.clients().mounts());
    }

    /** Creates the workspace with files of all sizes. */
    void populate() {
        program.call("mkdir", at(""));
        for (int directory = 0; directory < DIRECTORIES; directory++) {
            change(tree().withName("d" + directory, Tree.DIRECTORY), "mkdir", at("d" + directory));
            for (int file = 0; file < FILES_PER_DIRECTORY; file++) {
                create("d" + directory + "/f" + file, anySize());
            }
        }
        syncAll();
    }

    void work() {
        while (!round.isOver()) {
            if (!attempt(dice.oneOf(STEPS))) {
                return;
            }
            // Bursts put several changes into one batch of a directory lease.
            dice.idle(0, dice.oneIn(4) ? 800 : 0);
        }
        attempt(Step.SYNC);
    }

    /** Returns whether the model still knows the state. */
    private boolean attempt(Step step) {
        long start = System.nanoTime();
        usesGateway = false;
        writtenFile = OptionalLong.empty();
        try {
            performWithinQuota(step);
            run.journal().countStep(step.name());
            if (!round.had(Round.Event.FAILOVER)) {
                model.acknowledge();
                return true;
            }
        } catch (CallFailure failure) {
            Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
            run.journal()
                    .error(
                            failure,
                            elapsed,
                            usesGateway
                                    ? round.allowsAtGateway(failure, gateway.host(), elapsed)
                                    : round.allows(failure, mount, elapsed));
            model.allow(Workspace.Loss.UNSYNCED);
            if (round.hasCrashed(mount) && !round.had(Round.Event.FAILOVER)) {
                return false;
            }
        }
        writtenFile.ifPresent(model::allowAnyContents);
        return false;
    }

    private void performWithinQuota(Step step) {
        long before = tree().bytes();
        try {
            perform(step);
        } catch (CallFailure failure) {
            // A file or tree that replaces another one needs room for both.
            if (!failure.isOneOf("EDQUOT")
                    || tree().bytes() + (usesGateway ? before : 0)
                            <= run.routine().lowestQuota(model)) {
                throw failure;
            }
            if (failure.getSuppressed().length > 0 && failure.getSuppressed()[0] instanceof CallFailure ofClose) {
                throw ofClose;
            }
            usesGateway = false;
            Tree observed = program.scan(at(""), Set.of());
            if (!round.had(Round.Event.FAILOVER)) {
                model.attempt(model.now(Workspace.Loss.NONE).match(model.path() + " after EDQUOT", observed, Set.of()));
            }
            run.journal().countStep("refused by a quota");
        }
    }

    private void perform(Step step) {
        String target = dice.oneOf(tree().directories()) + "/f" + dice.between(0, FILES_PER_DIRECTORY - 1);
        if (tree().files().isEmpty() && step != Step.SYNC) {
            edit(target);
            return;
        }
        String file = tree().files().isEmpty() ? target : dice.oneOf(tree().files());
        switch (step) {
            case EDIT -> edit(target);
            case UNPACK -> unpack(dice.oneOf(tree().directories()));
            case READ -> expect(file, program.read("read", at(file)));
            case LINK -> {
                if (!tree().has(target)) {
                    change(tree().withName(target, tree().id(file)), "link", at(file), at(target));
                }
            }
            case RENAME -> change(tree().renamed(file, target), "rename", at(file), at(target));
            case DELETE -> change(tree().without(file), "unlink", at(file));
            case DIRECTORY -> changeDirectory();
            case SYNC -> syncAll();
            case OTHER_MOUNT -> {
                syncAll();
                mount = dice.oneOf(run.clients().mounts());
            }
            case UPLOAD -> upload(target, gateway::upload);
            case S3_UPLOAD ->
                upload(
                        target,
                        dice.oneIn(3) ? gateway::uploadMultipart : (path, data) -> gateway.s3("PUT", path, data));
            case DOWNLOAD -> {
                turnToGateway();
                expect(
                        file,
                        dice.oneIn(2)
                                ? gateway.download(remote(file))
                                : gateway.s3("GET", remote(file), ByteString.EMPTY)
                                        .body());
            }
            case RESTORE -> run.snapshots().source().ifPresent(this::restore);
        }
    }

    private void changeDirectory() {
        String old = dice.oneOf(tree().directories());
        String name = "d" + dice.between(0, DIRECTORIES);
        if (!tree().has(name) && tree().directories().size() < DIRECTORIES) {
            change(tree().withName(name, Tree.DIRECTORY), "mkdir", at(name));
        } else if (!tree().has(name)) {
            change(tree().renamed(old, name), "rename", at(old), at(name));
        } else if (tree().directories().size() >= DIRECTORIES && dice.oneIn(3)) {
            tree().subtree(old).stream().skip(1).forEach(file -> change(tree().without(file), "unlink", at(file)));
            change(tree().without(old), "rmdir", at(old));
        }
    }

    /** Replaces the files of a directory in quick succession, so that they share packs under a lease. */
    private void unpack(String directory) {
        int packedBytesMax = Math.max(INLINE_BYTES_MAX + 1, largest() / 6);
        for (int file = 0; file < FILES_PER_DIRECTORY; file++) {
            String path = directory + "/f" + file;
            if (tree().has(path)) {
                change(tree().without(path), "unlink", at(path));
            }
            create(path, dice.between(INLINE_BYTES_MAX + 1, packedBytesMax));
        }
    }

    private void create(String path, int size) {
        model.attempt(tree().withName(path, model.newId()).withContents(path, ByteString.EMPTY));
        writtenFile = OptionalLong.of(tree().id(path));
        try (Program.Descriptor created = program.open(at(path), "WRONLY CREAT")) {
            write(created.number(), path, 0, size);
        }
    }

    private void edit(String path) {
        boolean truncates = !tree().has(path) || tree().read(path).size() > 2 * largest() || dice.oneIn(6);
        boolean appends = dice.oneIn(5);
        if (truncates) {
            model.attempt((tree().has(path) ? tree() : tree().withName(path, model.newId()))
                    .withContents(path, ByteString.EMPTY));
        }
        writtenFile = OptionalLong.of(tree().id(path));
        try (Program.Descriptor file =
                program.open(at(path), "RDWR" + (truncates ? " CREAT TRUNC" : "") + (appends ? " APPEND" : ""))) {
            for (int left = dice.between(1, 3); left > 0; left--) {
                if (appends || (truncates && tree().read(path).isEmpty())) {
                    write(file.number(), path, tree().read(path).size(), anySize());
                } else {
                    modify(file.number(), path);
                }
                if (dice.oneIn(5)) {
                    expect(path, program.read("pread", file.number()));
                }
                if (dice.oneIn(4)) {
                    program.call("fsync", file.number());
                    model.syncedFile(tree().id(path));
                }
                // An open file sometimes outlasts the commit delay.
                dice.idle(0, dice.oneIn(40) ? 1_500 : 0);
            }
        }
    }

    private void modify(int descriptor, String path) {
        ByteString old = tree().read(path);
        int offset = dice.between(0, Math.min(largest(), old.size() + (dice.oneIn(8) ? anySize() : 0)));
        switch (dice.between(0, 5)) {
            case 0 -> change(tree().withContents(path, Tree.resized(old, offset)), "truncate", descriptor, offset);
            case 1 -> {
                int length = anySize();
                ByteString punched = Tree.written(old, offset, Tree.resized(ByteString.EMPTY, length));
                change(
                        tree().withContents(path, Tree.resized(punched, old.size())),
                        "punch",
                        descriptor,
                        offset,
                        length);
            }
            case 2 -> {
                String source = dice.oneOf(tree().files());
                int from = Math.max(0, tree().read(source).size() - largest());
                if (tree().id(source) != tree().id(path)) {
                    change(
                            tree().withContents(
                                            path,
                                            Tree.written(
                                                    old,
                                                    offset,
                                                    tree().read(source).substring(from))),
                            "clone",
                            descriptor,
                            offset,
                            at(source),
                            from);
                }
            }
            case 3 -> {
                for (int extents = dice.between(5, 60); extents > 0; extents--) {
                    write(descriptor, path, dice.between(0, old.size()), dice.between(1, 3_000));
                }
            }
            default -> write(descriptor, path, offset, anySize());
        }
    }

    private void write(int descriptor, String path, int offset, int size) {
        ByteString data = data(size);
        change(
                tree().withContents(path, Tree.written(tree().read(path), offset, data)),
                "write",
                descriptor,
                offset,
                data);
    }

    private void upload(String path, BiConsumer<String, ByteString> request) {
        turnToGateway();
        ByteString data = data(anySize());
        model.attempt(tree().withName(path, model.newId()).withContents(path, data));
        request.accept(remote(path), data);
        model.syncedAll();
    }

    private void restore(Snapshots.Snapshot snapshot) {
        Tree source = snapshot.capture().verified(model);
        String path = dice.oneOf(List.copyOf(source.names().keySet()));
        String top = tree().has(path.replaceAll("/.*", "")) ? path : path.replaceAll("/.*", "");
        turnToGateway();
        model.attempt(tree().restored(source, top, model::newId));
        gateway.restore(snapshot.name(), remote(top));
    }

    /** Other clients are only certain to see the changes of a paused or partitioned mount if these were synced. */
    private void turnToGateway() {
        syncAll();
        usesGateway = true;
    }

    private void syncAll() {
        program.call("sync", at(""));
        model.syncedAll();
    }

    private void change(Tree next, Object... call) {
        model.attempt(next);
        program.call(call);
    }

    private void expect(String path, ByteString read) {
        if (!read.equals(tree().read(path)) && !round.had(Round.Event.FAILOVER)) {
            throw new AssertionError(
                    (usesGateway ? remote(path) : at(path)) + " " + Expectation.difference(tree().read(path), read));
        }
    }

    /** Returns a size that stays in the metadata, is packed, fits into one chunk, or needs several. */
    private int anySize() {
        return switch (dice.between(0, 3)) {
            case 0 -> dice.between(1, 512);
            case 1 -> dice.between(513, INLINE_BYTES_MAX);
            case 2 -> dice.between(INLINE_BYTES_MAX + 1, largest() / 3);
            default -> dice.between(largest() / 3, largest());
        };
    }

    private int largest() {
        return 3 * (run.site().shape().chunkKibibytes() << 10);
    }

    /** Returns text that names its write and its own offset, so that misplaced data shows where it comes from. */
    private ByteString data(int size) {
        String label = model.name() + "#" + model.newId() + "@";
        run.journal().trace("data " + label);
        StringBuilder text = new StringBuilder();
        while (text.length() < size) {
            text.append((label + text.length() + " ").repeat(LABEL_REPEATS));
        }
        return ByteString.copyFromUtf8(text.substring(0, size));
    }

    private Tree tree() {
        return model.current();
    }

    private String remote(String path) {
        return model.path() + "/" + path;
    }

    private String at(String path) {
        return mount.at(remote(path));
    }
}
