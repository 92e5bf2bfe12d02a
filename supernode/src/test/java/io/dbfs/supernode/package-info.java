/**
 * These tests exercise the supernode's services in single processes and in groups. Start with
 * {@link SupernodeServerTest}.
 */
@NullMarked
package io.dbfs.supernode;

import org.jspecify.annotations.NullMarked;
