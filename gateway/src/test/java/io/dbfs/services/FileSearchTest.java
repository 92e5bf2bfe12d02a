package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Caller;
import io.dbfs.common.FsException;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.common.fs.FileSystem.RenameMode;
import io.dbfs.common.fs.HandleId;
import io.dbfs.files.BeginTransferRequest;
import io.dbfs.files.FileInfo;
import io.dbfs.files.ListRequest;
import io.dbfs.files.SearchReply;
import io.dbfs.files.SearchRequest;
import io.dbfs.files.SearchedTag;
import io.dbfs.files.TagChange;
import io.dbfs.files.Transfer;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which of the indexed names a search returns to a user. */
@Timeout(120)
final class FileSearchTest extends SearchSystem {
    private static final Caller BOBS = new Caller(2000, 200, 0);

    @Test
    void oneFindsWhatHeSeesByWalking() {
        SplittableRandom random = new SplittableRandom(7);
        int[] modes = {0755, 0755, 0755, 0711, 0744, 0750, 0700};
        Map<String, InodeId> directories = new TreeMap<>(Map.of("/", InodeId.ROOT));
        for (int i = 0; i < 60; i++) {
            String above = List.copyOf(directories.keySet()).get(random.nextInt(directories.size()));
            Caller owner = random.nextBoolean() ? ALICES : BOBS;
            InodeId parent = Objects.requireNonNull(directories.get(above));
            InodeId made = directory(owner, parent, "d" + i, modes[random.nextInt(modes.length)]);
            file(owner, made, "f" + i);
            directories.put((above.equals("/") ? "" : above) + "/d" + i, made);
        }

        for (String user : List.of(ALICE, BOB, "0:0")) {
            for (String below : directories.keySet()) {
                assertEquals(walked(user, below), found(user, below), user + " below " + below);
            }
        }
    }

    /** What a recursive listing says, sorted; or why there is none. */
    private List<String> walked(String user, String below) {
        List<String> paths = new ArrayList<>();
        try {
            as(user).list(ListRequest.newBuilder()
                            .setPath(bytes(below))
                            .setRecursive(true)
                            .build())
                    .forEachRemaining(part -> part.getEntriesList()
                            .forEach(entry -> paths.add(entry.getPath().toStringUtf8())));
        } catch (StatusRuntimeException e) {
            return List.of(
                    String.valueOf(Objects.requireNonNull(e.getTrailers()).get(Failures.REASON)));
        }
        paths.sort(null);
        return List.copyOf(paths);
    }

    private List<String> found(String user, String below) {
        try {
            List<String> paths = all(user, SearchRequest.newBuilder().setBelow(bytes(below)));
            paths.sort(null);
            return paths;
        } catch (FsException e) {
            return List.of(e.errno().name());
        }
    }

    @Test
    void namesAreToldAsTheyAreNow() {
        InodeId from = directory(ALICES, InodeId.ROOT, "from", 0755);
        InodeId to = directory(ALICES, InodeId.ROOT, "to", 0755);
        file(ALICES, from, "stays");
        file(ALICES, from, "moves");
        file(ALICES, from, "is renamed");
        file(ALICES, from, "is deleted");
        file(ALICES, from, "is replaced");
        mount.rename(ALICES, from, Name.of("moves"), to, Name.of("moves"), RenameMode.REPLACE);
        mount.rename(ALICES, from, Name.of("is renamed"), from, Name.of("new"), RenameMode.REPLACE);
        mount.unlink(ALICES, from, Name.of("is deleted"));
        mount.makeNode(ALICES, to, Name.of("other"), FIFO, 0);
        mount.rename(ALICES, to, Name.of("other"), from, Name.of("is replaced"), RenameMode.REPLACE);
        mount.rename(ALICES, InodeId.ROOT, Name.of("from"), to, Name.of("from"), RenameMode.REPLACE);

        assertEquals(List.of("/to/from", "/to", "/to/from/stays", "/to/moves"), all(BOB, SearchRequest.newBuilder()));
        assertEquals(
                List.of("/to/from/stays"), all(BOB, SearchRequest.newBuilder().setBelow(bytes("/to/from"))));
    }

    @Test
    void eachNameOfAFileIsToldOnce() {
        InodeId open = directory(ALICES, InodeId.ROOT, "open", 0755);
        InodeId hidden = directory(ALICES, InodeId.ROOT, "hidden", 0700);
        InodeId file = file(ALICES, open, "same");
        for (InodeId parent : List.of(hidden, InodeId.ROOT)) {
            mount.link(ALICES, file, parent, Name.of("same"));
            index.add(file, parent, Name.of("same"));
        }

        assertEquals(List.of("/open", "/hidden", "/open/same", "/same"), all(BOB, SearchRequest.newBuilder()));
        mount.unlink(ALICES, open, Name.of("same"));
        assertEquals(List.of("/open", "/hidden", "/same"), all(BOB, SearchRequest.newBuilder()));
    }

    @Test
    void uploadsThatAreNotCompleteAreNotFound() {
        Transfer transfer = as(ALICE)
                .beginTransfer(BeginTransferRequest.newBuilder()
                        .setDestination(destination("/upload"))
                        .build());
        List<String> names = new ArrayList<>();
        HandleId handle = mount.openDirectory(Caller.ROOT, InodeId.TRANSFERS);
        mount.readDirectory(Caller.ROOT, InodeId.TRANSFERS, handle, 0, (name, inode, type, cookie, entry) -> {
            if (inode.value() == transfer.getInode()) {
                index.add(inode, InodeId.TRANSFERS, Name.of(name));
                names.add(new String(name, StandardCharsets.UTF_8));
            }
            return true;
        });
        mount.releaseDirectory(InodeId.TRANSFERS, handle);
        assertEquals(1, names.size());

        assertEquals(List.of(), all(ALICE, SearchRequest.newBuilder()));
        assertEquals(List.of(), all("0:0", SearchRequest.newBuilder()));
    }

    @Test
    void filesAreDescribedAsTheyAreNow() {
        upload(as(ALICE), destination("/f"), random(10));
        FileInfo file = as(ALICE).stat(path("/f"));
        index.add(new InodeId(file.getInode()), InodeId.ROOT, Name.of("f"));
        FileInfo changed = update(as(ALICE), "/f", change -> change.setAppend(bytes("more")));

        SearchReply reply = search.find(user(BOB), SearchRequest.getDefaultInstance());

        assertEquals(List.of(changed), reply.getFilesList());
    }

    @Test
    void tagsAreForThoseWhoMayReadTheFile() {
        upload(as(ALICE), destination("/secret").setMode(0600), random(10));
        FileInfo file = update(
                as(ALICE),
                "/secret",
                change -> change.setTags(TagChange.newBuilder().putTags("state", bytes("final"))));
        index.add(new InodeId(file.getInode()), InodeId.ROOT, Name.of("secret"));
        SearchRequest.Builder tagged =
                SearchRequest.newBuilder().addTags(SearchedTag.newBuilder().setKey("state"));

        assertEquals(1, as(ALICE).stat(path("/secret")).getTagsCount());
        assertEquals(0, as(BOB).stat(path("/secret")).getTagsCount());
        assertEquals(List.of("/secret"), all(ALICE, tagged));
        assertEquals(List.of(), all(BOB, tagged));
    }
}
