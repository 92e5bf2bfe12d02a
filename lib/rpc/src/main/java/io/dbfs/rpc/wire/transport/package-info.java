/** What carries the bytes of the wire protocol: a socket, or TLS over it. */
@NullMarked
package io.dbfs.rpc.wire.transport;

import org.jspecify.annotations.NullMarked;
