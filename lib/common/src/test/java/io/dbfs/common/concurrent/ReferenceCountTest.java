package io.dbfs.common.concurrent;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class ReferenceCountTest {
    private final ReferenceCount references = new ReferenceCount();

    @Test
    void theLastUserFreesAndNobodyComesAfterIt() {
        assertTrue(references.retain());
        assertFalse(references.release());
        assertTrue(references.release());
        assertFalse(references.retain());
        assertThrows(IllegalStateException.class, references::release);
    }
}
