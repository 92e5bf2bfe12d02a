/**
 * Implements the Container Storage Interface (CSI) driver for Kubernetes and other orchestrators. A volume is a
 * directory, which containers see as a bind mount from the host's single DBFS mount. Start with {@link CsiDriver},
 * which serves {@link CsiController} to manage volumes and {@link CsiNode} to publish them.
 */
@NullMarked
package io.dbfs.csi;

import org.jspecify.annotations.NullMarked;
