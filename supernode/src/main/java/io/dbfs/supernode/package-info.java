/**
 * This package configures and runs a process of the supernode, which is the metadata service. Start with
 * {@link SupernodeServer}. {@link Supernode} connects the services and the background work of the subpackages.
 */
@NullMarked
package io.dbfs.supernode;

import org.jspecify.annotations.NullMarked;
