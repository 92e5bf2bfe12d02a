/** The requests that a server works on, and what they wait for. */
@NullMarked
package io.dbfs.rpc.request;

import org.jspecify.annotations.NullMarked;
