/** gRPC setup shared by all processes: channels, servers, and refusals in replies. */
@NullMarked
package io.dbfs.rpc;

import org.jspecify.annotations.NullMarked;
