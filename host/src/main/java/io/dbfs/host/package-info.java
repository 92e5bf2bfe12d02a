/** The system, certificates and identity that commands on this host use. */
@NullMarked
package io.dbfs.host;

import org.jspecify.annotations.NullMarked;
