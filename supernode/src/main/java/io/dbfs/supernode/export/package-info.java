/**
 * This package manages exports, which limit a mount to a part of the tree. Start with {@link ExportScope}, which
 * decides what such a mount may access. {@link ExportsService} serves administrators, and {@link CapabilityService}
 * issues capabilities.
 */
@NullMarked
package io.dbfs.supernode.export;

import org.jspecify.annotations.NullMarked;
