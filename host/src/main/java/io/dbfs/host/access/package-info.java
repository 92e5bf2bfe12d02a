/** The system, certificates and identity that commands on this host use. */
@NullMarked
package io.dbfs.host.access;

import org.jspecify.annotations.NullMarked;
