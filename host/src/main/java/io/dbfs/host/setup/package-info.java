/** Adds this host to a system, and removes it. */
@NullMarked
package io.dbfs.host.setup;

import org.jspecify.annotations.NullMarked;
