package io.dbfs.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.s3.store.Bucket;
import io.dbfs.s3.store.Buckets;
import io.dbfs.s3.store.KeyListing;
import io.dbfs.s3.store.KeyPage;
import io.dbfs.s3.store.KeyQuery;
import io.dbfs.s3.store.UserTree;
import io.dbfs.testing.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.s3.model.ListObjectsResponse;
import software.amazon.awssdk.services.s3.model.S3Object;

final class KeyListingTest extends BucketFixture {
    /** Characters on both sides of '/', and two whose order differs between UTF-8 and UTF-16. */
    private static final List<String> PIECES =
            List.of("a", "a", "b", "-", "!", "0", "/", "/", "\uff5e", "\ud83d\ude00");

    private static final Comparator<String> BYTE_ORDER =
            Comparator.comparing(key -> key.getBytes(UTF_8), Arrays::compareUnsigned);

    @Test
    void listingsEqualThoseOfASortedSet() {
        SplittableRandom random = new SplittableRandom(Seeds.ofRun());
        NavigableSet<String> model = new TreeSet<>(BYTE_ORDER);
        List<String> candidates =
                new ArrayList<>(List.of("a/a/a/a/a/a/a", "a/a/a/a/a/a-/a", "a/a/a/a/a/b", "a/a/a/a/b", "a-/", "a-/a"));
        Stream.generate(() -> text(random, 6)).limit(80).forEach(candidates::add);
        for (String key : candidates) {
            if (key.matches("([^/]+/?)+")
                    && model.stream().noneMatch(other -> other.startsWith(key + "/") || key.startsWith(other + "/"))) {
                put(key, "");
                model.add(key);
            }
        }
        assertEquals(List.copyOf(model), keys(""));
        Bucket listed = new Buckets(new UserTree(system.mount, S3System.ALICE), path("").parent()).get(bucket);
        for (int round = 0; round < 100; round++) {
            KeyQuery query = new KeyQuery(
                    text(random, 2),
                    List.of("", "/", "/", "-", "a/").get(random.nextInt(5)),
                    random.nextBoolean() ? "" : text(random, 4),
                    random.nextInt(1, 12));
            List<String> expected = model.stream()
                    .filter(key -> key.startsWith(query.prefix()))
                    .map(key -> query.commonPrefix(key).orElse(key))
                    .filter(key -> BYTE_ORDER.compare(key, query.after()) > 0)
                    .distinct()
                    .toList();
            assertEquals(expected, allPages(listed, query), query::toString);
        }
    }

    private static String text(SplittableRandom random, int piecesMax) {
        return random.ints(random.nextInt(piecesMax + 1), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }

    private static List<String> allPages(Bucket bucket, KeyQuery query) {
        List<String> all = new ArrayList<>();
        for (Optional<String> after = Optional.of(query.after()); after.isPresent(); ) {
            KeyPage page = KeyListing.read(
                    bucket, new KeyQuery(query.prefix(), query.delimiter(), after.get(), query.limit()));
            List<String> found = Stream.concat(page.objects().stream().map(KeyPage.Item::key), page.prefixes().stream())
                    .sorted(BYTE_ORDER)
                    .toList();
            assertTrue(
                    page.next().isPresent() ? found.size() == query.limit() : found.size() <= query.limit(),
                    page::toString);
            all.addAll(found);
            after = page.next();
        }
        return all;
    }

    @Test
    void bothVersionsPageThroughKeysAndPrefixes() {
        List.of("a.txt", "a/1", "a/2", "a0", "b +\u0001&").forEach(key -> put(key, key));
        ListObjectsResponse first = s3.listObjects(
                request -> request.bucket(bucket).delimiter("/").maxKeys(2).encodingType("url"));
        assertEquals(
                List.of("a.txt", "a/", "a/"),
                List.of(
                        first.contents().get(0).key(),
                        first.commonPrefixes().get(0).prefix(),
                        first.nextMarker()));
        assertEquals(
                List.of(etagOf("a.txt".getBytes(UTF_8)), 5L, "1000"),
                List.of(
                        first.contents().get(0).eTag(),
                        first.contents().get(0).size(),
                        first.contents().get(0).owner().id()));
        ListObjectsResponse second = s3.listObjects(request ->
                request.bucket(bucket).delimiter("/").marker(first.nextMarker()).encodingType("url"));
        assertEquals(
                List.of("a0", "b +\u0001&"),
                second.contents().stream().map(S3Object::key).toList());
        assertFalse(second.isTruncated());
        assertEquals(
                List.of("a/2", "a0"),
                s3
                        .listObjectsV2Paginator(request -> request.bucket(bucket)
                                .prefix("a")
                                .startAfter("a/1")
                                .maxKeys(1))
                        .contents()
                        .stream()
                        .map(S3Object::key)
                        .toList());
        assertEquals(
                0,
                s3.listObjectsV2(request -> request.bucket(bucket).maxKeys(0)).keyCount());
    }
}
