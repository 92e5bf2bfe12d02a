/**
 * These tests cover session expiry and open orphans. Start with {@link SessionReaperTest}.
 */
@NullMarked
package io.dbfs.supernode.session;

import org.jspecify.annotations.NullMarked;
