package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.dbfs.common.Caller;
import io.dbfs.common.InodeId;
import io.dbfs.common.Name;
import io.dbfs.files.ListRequest;
import io.dbfs.services.file.FileEntry;
import io.dbfs.services.file.FilePages;
import io.dbfs.services.file.Listing;
import io.dbfs.services.file.OwnedFiles;
import io.dbfs.services.path.FilePath;
import io.dbfs.services.path.ServiceUser;
import io.grpc.Status;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Listings of a gateway while entries are created and deleted. */
final class ChangingListingTest extends GatewaySystem {
    private static final FilePath ROOT = new FilePath(List.of());
    private static final int ENTRIES = 1010;

    @Test
    void listingsOmitEntriesThatAreCreatedAfterTheirFirstPage() {
        Backend backend = newBackend();
        for (int i = 0; i < ENTRIES; i++) {
            link(backend, "old" + i, "target");
        }
        List<FilePages> listings = List.of(
                new Listing(backend.files(), ServiceUser.ROOT, ROOT, false),
                new Listing(backend.files(), ServiceUser.ROOT, ROOT, true),
                OwnedFiles.below(backend.files(), ServiceUser.ROOT, ROOT, 0));
        listings.forEach(listing -> assertEquals(1000, listing.next().size()));

        link(backend, "new", "target");

        listings.forEach(listing -> assertEquals(ENTRIES - 1000, count(listing)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLinkThatIsDeletedDoesNotMakeItsDirectoryLookMissing(boolean byOwner) {
        Backend backend = newBackend();
        // The targets fill more than one part, so the last entry is read long before its target.
        for (int i = 0; i <= 300; i++) {
            link(backend, "link" + i, "x".repeat(4000));
        }
        Backend reader = newBackend();
        FilePages listing = byOwner
                ? OwnedFiles.below(reader.files(), ServiceUser.ROOT, ROOT, 0)
                : new Listing(reader.files(), ServiceUser.ROOT, ROOT, false);
        int first = listing.next().size();

        delete("0:0", "/link290", false);

        assertEquals(300, first + count(listing));
    }

    @Test
    void anInvalidEndCursorIsRefused() {
        for (ListRequest.Builder request : List.of(
                ListRequest.newBuilder().setEndCursor(-1),
                ListRequest.newBuilder().setEndCursor(20).setRecursive(true))) {
            assertFails(
                    Status.Code.INVALID_ARGUMENT,
                    "EINVAL",
                    () -> as(ALICE).list(request.setPath(bytes("/")).build()).next());
        }
    }

    private static void link(Backend backend, String name, String target) {
        backend.fileSystem()
                .makeSymlink(
                        Caller.ROOT, InodeId.ROOT, Name.of(name), bytes(target).toByteArray());
    }

    private static int count(FilePages listing) {
        int count = 0;
        for (List<FileEntry> page = listing.next(); !page.isEmpty(); page = listing.next()) {
            count += page.size();
        }
        return count;
    }
}
