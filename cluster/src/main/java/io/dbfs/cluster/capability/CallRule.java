package io.dbfs.cluster.capability;

import java.util.function.BiFunction;

/**
 * How a method serves limited callers.
 *
 * @param request returns the request that the service gets, or fails with an FsException of which the caller is notified
 * @param reply returns the reply that the caller gets
 */
record CallRule<Q, A>(BiFunction<Q, LimitedCaller, Q> request, BiFunction<A, LimitedCaller, A> reply) {}
