/** Directory leases, at the mount that holds them and at the leader that recalls them. Pure: time and messages are passed in. */
@NullMarked
package io.dbfs.names.lease;

import org.jspecify.annotations.NullMarked;
