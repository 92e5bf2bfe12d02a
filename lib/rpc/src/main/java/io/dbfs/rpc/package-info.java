/**
 * Sets up gRPC for all processes, including TLS negotiation, authorization and overload protection. Start with
 * {@link Channels} for clients, or with {@link RpcServer} for servers. {@link RoleGuard} authorizes calls, and
 * {@link ApiConnections} limits their memory.
 */
@NullMarked
package io.dbfs.rpc;

import org.jspecify.annotations.NullMarked;
