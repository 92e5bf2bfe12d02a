package io.dbfs.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.dbfs.common.Errno;
import io.dbfs.common.FsException;
import io.dbfs.services.Admission.Place;
import io.dbfs.testing.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class AdmissionTest {
    private final List<String> admitted = new ArrayList<>();
    private final Map<String, Place> places = new HashMap<>();
    private long clock;

    @Test
    void usersTakeTurns() {
        Admission admission = new Admission(1, 100);
        enter(admission, 1, "a1", "a2", "a3", "a4");
        enter(admission, 2, "b1", "b2");
        enter(admission, 3, "c1");

        assertEquals(List.of("a1"), admitted);
        assertEquals(OptionalInt.empty(), admission.ahead(place("a1")));
        assertEquals(OptionalInt.of(0), admission.ahead(place("a2")));
        assertEquals(OptionalInt.of(1), admission.ahead(place("b1")));
        assertEquals(OptionalInt.of(2), admission.ahead(place("c1")));
        assertEquals(OptionalInt.of(3), admission.ahead(place("a3")));
        assertEquals(OptionalInt.of(4), admission.ahead(place("b2")));
        assertEquals(OptionalInt.of(5), admission.ahead(place("a4")));
        serveAll();

        assertEquals(List.of("a1", "a2", "b1", "c1", "a3", "b2", "a4"), admitted);
    }

    @Test
    void aRequestThatBeganEarlierComesFirst() {
        Admission admission = new Admission(1, 100);
        enter(admission, 1, "a1", "a2");
        places.put("old", admission.enter(1, -5, () -> admitted.add("old")));
        serveAll();

        assertEquals(List.of("a1", "old", "a2"), admitted);
    }

    @Test
    void aFullQueueRefusesAndAPlaceThatIsGivenUpIsFree() {
        Admission admission = new Admission(2, 1);
        enter(admission, 1, "a", "b", "c");

        FsException refused = assertThrows(FsException.class, () -> enter(admission, 2, "d"));
        assertEquals(Errno.EAGAIN, refused.errno());
        place("c").close();
        place("c").close();
        enter(admission, 2, "d");
        serveAll();

        assertEquals(List.of("a", "b", "d"), admitted);
    }

    @Test
    void oneUserCannotFillTheQueue() {
        Admission admission = new Admission(1, 4);
        enter(admission, 1, "a1", "a2", "a3");

        assertEquals(
                Errno.EAGAIN,
                assertThrows(FsException.class, () -> enter(admission, 1, "a4")).errno());
        enter(admission, 2, "b1");
        serveAll();
        assertEquals(List.of("a1", "a2", "b1", "a3"), admitted);
    }

    @Test
    void aUserWithoutARunningRequestDoesNotWaitForOneWithMany() {
        Admission admission = new Admission(8, 100);
        enter(admission, 1, "a1", "a2", "a3", "a4", "a5", "a6", "a7", "a8");
        enter(admission, 2, "b1");
        assertEquals(List.of("a1", "a2", "a3", "a4", "a5", "a6", "a7", "b1"), admitted);

        place("b1").close();
        assertEquals(1, admission.waiting());
        place("a1").close();
        assertEquals(0, admission.waiting());
    }

    @Test
    void everyRequestIsAdmittedOnceAndInBounds() {
        long seed = Seeds.ofRun();
        System.out.println("seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        Admission admission = new Admission(3, 100);
        int entered = 0;
        Set<String> everAdmitted = new HashSet<>();
        for (int step = 0; step < 10_000; step++) {
            if (random.nextBoolean() && places.size() < 50) {
                enter(admission, random.nextInt(5), "r" + entered++);
            } else if (!places.isEmpty()) {
                String one = places.keySet().stream()
                        .filter(everAdmitted::contains)
                        .findFirst()
                        .orElseThrow();
                place(one).close();
                places.remove(one);
            }
            admitted.forEach(name -> assertTrue(everAdmitted.add(name), name + " was admitted twice"));
            admitted.clear();
            long running =
                    places.keySet().stream().filter(everAdmitted::contains).count();
            assertEquals(Math.min(3, places.size()), running, "seed " + seed);
        }
    }

    private Place place(String name) {
        return Objects.requireNonNull(places.get(name));
    }

    private void enter(Admission admission, int uid, String... names) {
        for (String name : names) {
            places.put(name, admission.enter(uid, ++clock, () -> admitted.add(name)));
        }
    }

    /** Ends requests in the order in which they were admitted. */
    private void serveAll() {
        for (int at = 0; at < admitted.size(); at++) {
            place(admitted.get(at)).close();
        }
    }
}
