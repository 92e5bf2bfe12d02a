package io.dbfs.daemon.process;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores one small file per mount point that describes its daemon, for the commands {@code down}, {@code umount} and
 * {@code status}. Records of processes that have exited are ignored.
 */
public final class RunDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(RunDirectory.class);
    private static final String SUFFIX = ".json";

    private final Path folder;

    RunDirectory(Path folder) {
        this.folder = folder;
    }

    public static RunDirectory ofThisUser() {
        return new RunDirectory(User.runDirectory());
    }

    /** Records a daemon, replacing an earlier record of its mount point. */
    void put(Run run) throws IOException {
        Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path temporary = Files.writeString(folder.resolve(run.pid() + ".new"), format(run));
        Files.move(temporary, fileOf(run.mountPoint()), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Removes the record if it still belongs to this daemon. */
    public void remove(Run run) throws IOException {
        Path file = fileOf(run.mountPoint());
        if (read(file).filter(run::equals).isPresent()) {
            Files.deleteIfExists(file);
        }
    }

    /** The running daemon of a mount point. */
    public Optional<Run> find(Path mountPoint) throws IOException {
        return read(fileOf(mountPoint)).filter(run -> run.process().isPresent());
    }

    /** All running daemons of this user. */
    public List<Run> all() throws IOException {
        List<Run> runs = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
            for (Path file : files) {
                read(file).filter(run -> run.process().isPresent()).ifPresent(runs::add);
            }
        } catch (NoSuchFileException e) {
            return List.of();
        }
        return List.copyOf(runs);
    }

    private Path fileOf(Path mountPoint) {
        return folder.resolve(URLEncoder.encode(mountPoint.toString(), StandardCharsets.UTF_8) + SUFFIX);
    }

    private static Optional<Run> read(Path file) throws IOException {
        try {
            return Optional.of(parse(Files.readString(file)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (JsonParseException | IllegalStateException | NullPointerException | DateTimeException e) {
            LOG.warn("{}: not readable, ignored: {}", file, e.toString());
            return Optional.empty();
        }
    }

    private static String format(Run run) {
        JsonObject json = new JsonObject();
        json.addProperty("kind", run.kind());
        json.addProperty("pid", run.pid());
        json.addProperty("started", run.started().toString());
        json.addProperty("mount_point", run.mountPoint().toString());
        JsonArray supernodes = new JsonArray();
        run.supernodes().forEach(supernodes::add);
        json.add("supernodes", supernodes);
        json.addProperty("data", run.data());
        json.addProperty("log", run.log());
        run.keeper().ifPresent(keeper -> {
            json.addProperty("keeper_pid", keeper.process().pid());
            json.addProperty("keeper_started", keeper.process().started().toString());
            json.addProperty("keeper_socket", keeper.socket());
        });
        return json + "\n";
    }

    private static Run parse(String text) {
        JsonObject json = JsonParser.parseString(text).getAsJsonObject();
        List<String> supernodes = new ArrayList<>();
        json.getAsJsonArray("supernodes").forEach(address -> supernodes.add(address.getAsString()));
        return new Run(
                json.get("kind").getAsString(),
                json.get("pid").getAsLong(),
                Instant.parse(json.get("started").getAsString()),
                Path.of(json.get("mount_point").getAsString()),
                supernodes,
                json.get("data").getAsString(),
                json.get("log").getAsString(),
                json.has("keeper_pid") ? Optional.of(parseKeeper(json)) : Optional.empty());
    }

    private static Run.KeeperAddress parseKeeper(JsonObject json) {
        return new Run.KeeperAddress(
                new RunningProcess(
                        json.get("keeper_pid").getAsLong(),
                        Instant.parse(json.get("keeper_started").getAsString())),
                json.get("keeper_socket").getAsString());
    }
}
