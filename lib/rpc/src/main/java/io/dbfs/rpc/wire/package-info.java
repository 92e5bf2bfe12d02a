/**
 * Implements the wire protocol, a framed TCP protocol for hot-path RPC and bulk data. Start with {@link WireConnection}.
 * Clients borrow connections from a {@link WirePool}, and a {@link WireServer} accepts them.
 *
 * <p>A connection for calls or chunks serves one exchange at a time, and both ends handle it on the thread that needs the result:
 * there is no event loop, queue or thread switch between a caller and the peer's handler. gRPC's own transport needs several of
 * these for each call, which dominates small operations on hosts with few CPUs; it is used for streams and rare calls.
 * gRPC's stubs and services are used unchanged, by {@link io.dbfs.rpc.wire.WireChannel} and {@link
 * io.dbfs.rpc.wire.CallService}. A Raft connection multiplexes many requests.
 *
 * <p>A server's thread stays with a connection while calls arrive; an idle connection has neither thread nor buffer. {@link
 * io.dbfs.rpc.wire.PortLimits} bound the resources of each peer. The server never waits for a client to read the replies to
 * calls and Raft requests, since the thread that applies the log sends them: the port's selector sends later what a socket does
 * not take at once.
 *
 * <p>A connection starts with four letters, a version and a kind (see {@link io.dbfs.rpc.wire.WireKind}). Then frames follow
 * in both directions: length of the header and of the payload, each four bytes, most significant first; header; payload.
 */
@NullMarked
package io.dbfs.rpc.wire;

import org.jspecify.annotations.NullMarked;
