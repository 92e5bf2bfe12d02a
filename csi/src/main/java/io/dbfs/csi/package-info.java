/**
 * The driver by which Kubernetes and other orchestrators create volumes and give them to containers (Container Storage Interface). A
 * volume is a directory; containers see it as a bind mount of a directory in the host's one mount.
 */
@NullMarked
package io.dbfs.csi;

import org.jspecify.annotations.NullMarked;
