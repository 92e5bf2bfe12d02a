package io.dbfs.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SupernodeAddressesTest {
    private final SupernodeAddresses addresses = new SupernodeAddresses(List.of("a:1", "b:1"));

    @Test
    void thoseThatThereAreNowComeFirstAndTheConfiguredOnesStay() {
        addresses.learn(List.of("b:1", "c:1"));
        assertEquals(List.of("b:1", "c:1", "a:1"), addresses.get());
        addresses.learn(List.of("d:1"));
        assertEquals(List.of("d:1", "a:1", "b:1"), addresses.get());
    }

    @Test
    void anEarlierReleaseThatNamesNoneChangesNothing() {
        addresses.learn(List.of());
        assertEquals(List.of("a:1", "b:1"), addresses.get());
    }

    @Test
    void onlyChangesAreTold() {
        List<List<String>> told = new ArrayList<>();
        addresses.listen(told::add);
        addresses.learn(List.of("a:1", "b:1"));
        addresses.learn(List.of("c:1"));
        addresses.learn(List.of("c:1"));
        assertEquals(List.of(List.of("c:1")), told);
    }

    @Test
    void aLaterListenerIsToldWhatIsKnown() {
        List<List<String>> told = new ArrayList<>();
        addresses.listen(told::add);
        addresses.learn(List.of("c:1"));
        addresses.listen(told::add);
        assertEquals(List.of(List.of("c:1"), List.of("c:1")), told);
    }
}
