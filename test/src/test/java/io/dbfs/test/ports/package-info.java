/**
 * Checks that servers withstand arbitrary input on their ports. Start with {@link HostilePeersTest}.
 */
@NullMarked
package io.dbfs.test.ports;

import org.jspecify.annotations.NullMarked;
