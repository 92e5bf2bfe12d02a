/** gRPC's unary calls over the wire protocol: the client's channel and the server's service. */
@NullMarked
package io.dbfs.rpc.wire.call;

import org.jspecify.annotations.NullMarked;
