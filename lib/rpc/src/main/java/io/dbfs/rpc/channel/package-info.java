/** What the gRPC channels of servers, mounts and clients of gateways have in common. */
@NullMarked
package io.dbfs.rpc.channel;

import org.jspecify.annotations.NullMarked;
