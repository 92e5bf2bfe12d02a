/**
 * Defines the metadata that the client exchanges with the servers, as validated values that are independent of the
 * transport. Start with {@link Identity} and {@link NameCommand} for the namespace, and with {@link FileExtents} and
 * {@link ContentsCommand} for file contents.
 */
@NullMarked
package io.dbfs.client.model;

import org.jspecify.annotations.NullMarked;
