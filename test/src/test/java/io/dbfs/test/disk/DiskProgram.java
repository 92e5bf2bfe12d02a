package io.dbfs.test.disk;

import io.dbfs.fuse.MemoryFileSystem;
import io.dbfs.fuse.Mount;
import io.dbfs.fuse.MountOptions;
import io.dbfs.fuse.mount.Mounts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Serves disks in memory. Arguments: a seed, a {@link NameDurability}, and the directories to mount them on. Reads commands from standard input, each a word and a
 * directory: {@code lose} takes away what was not synced, {@code good}, {@code slow}, {@code full} and {@code broken} change the disk's
 * state, and {@code record} begins a phase of its {@link ImageRecorder}. Answers each with {@code ok} and the result, if there is one.
 * Exits at the end of its input.
 */
final class DiskProgram {
    private static final long VALID_NANOS = 1_000_000_000;

    /** The filesystem type differs from that of a DBFS mount, on which servers need fewer syncs. */
    private static final MountOptions OPTIONS = MountOptions.DEFAULTS.withFlags(List.of("subtype=disk"));

    private DiskProgram() {}

    /** Mounted whenever the power is on. */
    private static final class Disk {
        private final Path directory;
        private final VolatileFileSystem data;
        private final ImageRecorder recorder;
        private final ImpairedFileSystem surface;
        private Mount mount;

        Disk(Path directory, NameDurability durability, SplittableRandom random) {
            this.data = new VolatileFileSystem(new MemoryFileSystem(VALID_NANOS, false), durability);
            this.recorder = new ImageRecorder(data, directory, random);
            this.surface = new ImpairedFileSystem(recorder);
            this.directory = directory;
            this.mount = mount();
        }

        private Mount mount() {
            return Mounts.mount(surface, directory, OPTIONS);
        }

        void losePower(SplittableRandom random) {
            // What the kernel still writes meanwhile is not synced either.
            mount.close();
            data.losePower(random);
            mount = mount();
        }
    }

    public static void main(String[] arguments) throws IOException {
        SplittableRandom random = new SplittableRandom(Long.parseLong(arguments[0]));
        Map<String, Disk> disks = new TreeMap<>();
        NameDurability durability = NameDurability.valueOf(arguments[1]);
        Arrays.stream(arguments)
                .skip(2)
                .forEach(directory -> disks.put(directory, new Disk(Path.of(directory), durability, random.split())));
        System.out.println("ok");
        try (BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                int space = line.indexOf(' ');
                Disk disk = Objects.requireNonNull(disks.get(line.substring(space + 1)), line);
                String command = line.substring(0, space);
                String result = "";
                if (command.equals("record")) {
                    result = " " + disk.recorder.beginPhase();
                } else if (command.equals("lose")) {
                    disk.losePower(random);
                } else {
                    disk.surface.become(DiskState.valueOf(command.toUpperCase(Locale.ROOT)));
                }
                System.out.println("ok" + result);
            }
        } finally {
            disks.values().forEach(disk -> disk.mount.close());
        }
    }
}
