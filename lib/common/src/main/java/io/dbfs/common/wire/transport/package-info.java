/** What carries the bytes of the wire protocol: a socket, or TLS over it. */
@NullMarked
package io.dbfs.common.wire.transport;

import org.jspecify.annotations.NullMarked;
